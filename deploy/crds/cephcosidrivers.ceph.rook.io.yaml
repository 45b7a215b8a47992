# Made from the models in orchestrator by `make crds`; not edited by hand.
# yamllint disable rule:line-length
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: cephcosidrivers.ceph.rook.io
spec:
  group: ceph.rook.io
  names:
    kind: CephCOSIDriver
    listKind: CephCOSIDriverList
    plural: cephcosidrivers
    shortNames:
      - cephcosi
    singular: cephcosidriver
  scope: Namespaced
  versions:
    - name: v1
      served: true
      storage: true
      subresources:
        status: {}
      additionalPrinterColumns:
        - name: Phase
          type: string
          jsonPath: .status.phase
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
      schema:
        openAPIV3Schema:
          description: Ceph's driver for COSI, the interface with which pods in Kubernetes ask for buckets.
          type: object
          required:
            - metadata
            - spec
          properties:
            apiVersion:
              type: string
            kind:
              type: string
            metadata:
              type: object
            spec:
              type: object
              properties:
                deploymentStrategy:
                  type: string
                  enum:
                    - Never
                    - Auto
                    - Always
                  nullable: true
                  description: When the driver runs. With `Auto` it starts with the first CephObjectStore.
                    The default is Never.
                image:
                  type: string
                  nullable: true
                  description: The driver's image, in place of `quay.io/ceph/cosi:v0.1.4`.
                objectProvisionerImage:
                  type: string
                  nullable: true
                  description: The image of COSI's sidecar, in place of its release v0.2.2.
                placement:
                  type: object
                  properties:
                    nodeAffinity:
                      type: object
                      properties:
                        preferredDuringSchedulingIgnoredDuringExecution:
                          type: array
                          items:
                            type: object
                            required:
                              - preference
                              - weight
                            properties:
                              preference:
                                type: object
                                properties:
                                  matchExpressions:
                                    type: array
                                    items:
                                      type: object
                                      required:
                                        - key
                                        - operator
                                      properties:
                                        key:
                                          type: string
                                        operator:
                                          type: string
                                        values:
                                          type: array
                                          items:
                                            type: string
                                          nullable: true
                                    nullable: true
                                  matchFields:
                                    type: array
                                    items:
                                      type: object
                                      required:
                                        - key
                                        - operator
                                      properties:
                                        key:
                                          type: string
                                        operator:
                                          type: string
                                        values:
                                          type: array
                                          items:
                                            type: string
                                          nullable: true
                                    nullable: true
                              weight:
                                type: integer
                                format: int32
                          nullable: true
                        requiredDuringSchedulingIgnoredDuringExecution:
                          type: object
                          required:
                            - nodeSelectorTerms
                          properties:
                            nodeSelectorTerms:
                              type: array
                              items:
                                type: object
                                properties:
                                  matchExpressions:
                                    type: array
                                    items:
                                      type: object
                                      required:
                                        - key
                                        - operator
                                      properties:
                                        key:
                                          type: string
                                        operator:
                                          type: string
                                        values:
                                          type: array
                                          items:
                                            type: string
                                          nullable: true
                                    nullable: true
                                  matchFields:
                                    type: array
                                    items:
                                      type: object
                                      required:
                                        - key
                                        - operator
                                      properties:
                                        key:
                                          type: string
                                        operator:
                                          type: string
                                        values:
                                          type: array
                                          items:
                                            type: string
                                          nullable: true
                                    nullable: true
                          nullable: true
                      nullable: true
                    podAffinity:
                      type: object
                      properties:
                        preferredDuringSchedulingIgnoredDuringExecution:
                          type: array
                          items:
                            type: object
                            required:
                              - podAffinityTerm
                              - weight
                            properties:
                              podAffinityTerm:
                                type: object
                                required:
                                  - topologyKey
                                properties:
                                  labelSelector:
                                    type: object
                                    properties:
                                      matchExpressions:
                                        type: array
                                        items:
                                          type: object
                                          required:
                                            - key
                                            - operator
                                          properties:
                                            key:
                                              type: string
                                            operator:
                                              type: string
                                            values:
                                              type: array
                                              items:
                                                type: string
                                              nullable: true
                                        nullable: true
                                      matchLabels:
                                        type: object
                                        additionalProperties:
                                          type: string
                                        nullable: true
                                    nullable: true
                                  matchLabelKeys:
                                    type: array
                                    items:
                                      type: string
                                    nullable: true
                                  mismatchLabelKeys:
                                    type: array
                                    items:
                                      type: string
                                    nullable: true
                                  namespaceSelector:
                                    type: object
                                    properties:
                                      matchExpressions:
                                        type: array
                                        items:
                                          type: object
                                          required:
                                            - key
                                            - operator
                                          properties:
                                            key:
                                              type: string
                                            operator:
                                              type: string
                                            values:
                                              type: array
                                              items:
                                                type: string
                                              nullable: true
                                        nullable: true
                                      matchLabels:
                                        type: object
                                        additionalProperties:
                                          type: string
                                        nullable: true
                                    nullable: true
                                  namespaces:
                                    type: array
                                    items:
                                      type: string
                                    nullable: true
                                  topologyKey:
                                    type: string
                              weight:
                                type: integer
                                format: int32
                          nullable: true
                        requiredDuringSchedulingIgnoredDuringExecution:
                          type: array
                          items:
                            type: object
                            required:
                              - topologyKey
                            properties:
                              labelSelector:
                                type: object
                                properties:
                                  matchExpressions:
                                    type: array
                                    items:
                                      type: object
                                      required:
                                        - key
                                        - operator
                                      properties:
                                        key:
                                          type: string
                                        operator:
                                          type: string
                                        values:
                                          type: array
                                          items:
                                            type: string
                                          nullable: true
                                    nullable: true
                                  matchLabels:
                                    type: object
                                    additionalProperties:
                                      type: string
                                    nullable: true
                                nullable: true
                              matchLabelKeys:
                                type: array
                                items:
                                  type: string
                                nullable: true
                              mismatchLabelKeys:
                                type: array
                                items:
                                  type: string
                                nullable: true
                              namespaceSelector:
                                type: object
                                properties:
                                  matchExpressions:
                                    type: array
                                    items:
                                      type: object
                                      required:
                                        - key
                                        - operator
                                      properties:
                                        key:
                                          type: string
                                        operator:
                                          type: string
                                        values:
                                          type: array
                                          items:
                                            type: string
                                          nullable: true
                                    nullable: true
                                  matchLabels:
                                    type: object
                                    additionalProperties:
                                      type: string
                                    nullable: true
                                nullable: true
                              namespaces:
                                type: array
                                items:
                                  type: string
                                nullable: true
                              topologyKey:
                                type: string
                          nullable: true
                      nullable: true
                    podAntiAffinity:
                      type: object
                      properties:
                        preferredDuringSchedulingIgnoredDuringExecution:
                          type: array
                          items:
                            type: object
                            required:
                              - podAffinityTerm
                              - weight
                            properties:
                              podAffinityTerm:
                                type: object
                                required:
                                  - topologyKey
                                properties:
                                  labelSelector:
                                    type: object
                                    properties:
                                      matchExpressions:
                                        type: array
                                        items:
                                          type: object
                                          required:
                                            - key
                                            - operator
                                          properties:
                                            key:
                                              type: string
                                            operator:
                                              type: string
                                            values:
                                              type: array
                                              items:
                                                type: string
                                              nullable: true
                                        nullable: true
                                      matchLabels:
                                        type: object
                                        additionalProperties:
                                          type: string
                                        nullable: true
                                    nullable: true
                                  matchLabelKeys:
                                    type: array
                                    items:
                                      type: string
                                    nullable: true
                                  mismatchLabelKeys:
                                    type: array
                                    items:
                                      type: string
                                    nullable: true
                                  namespaceSelector:
                                    type: object
                                    properties:
                                      matchExpressions:
                                        type: array
                                        items:
                                          type: object
                                          required:
                                            - key
                                            - operator
                                          properties:
                                            key:
                                              type: string
                                            operator:
                                              type: string
                                            values:
                                              type: array
                                              items:
                                                type: string
                                              nullable: true
                                        nullable: true
                                      matchLabels:
                                        type: object
                                        additionalProperties:
                                          type: string
                                        nullable: true
                                    nullable: true
                                  namespaces:
                                    type: array
                                    items:
                                      type: string
                                    nullable: true
                                  topologyKey:
                                    type: string
                              weight:
                                type: integer
                                format: int32
                          nullable: true
                        requiredDuringSchedulingIgnoredDuringExecution:
                          type: array
                          items:
                            type: object
                            required:
                              - topologyKey
                            properties:
                              labelSelector:
                                type: object
                                properties:
                                  matchExpressions:
                                    type: array
                                    items:
                                      type: object
                                      required:
                                        - key
                                        - operator
                                      properties:
                                        key:
                                          type: string
                                        operator:
                                          type: string
                                        values:
                                          type: array
                                          items:
                                            type: string
                                          nullable: true
                                    nullable: true
                                  matchLabels:
                                    type: object
                                    additionalProperties:
                                      type: string
                                    nullable: true
                                nullable: true
                              matchLabelKeys:
                                type: array
                                items:
                                  type: string
                                nullable: true
                              mismatchLabelKeys:
                                type: array
                                items:
                                  type: string
                                nullable: true
                              namespaceSelector:
                                type: object
                                properties:
                                  matchExpressions:
                                    type: array
                                    items:
                                      type: object
                                      required:
                                        - key
                                        - operator
                                      properties:
                                        key:
                                          type: string
                                        operator:
                                          type: string
                                        values:
                                          type: array
                                          items:
                                            type: string
                                          nullable: true
                                    nullable: true
                                  matchLabels:
                                    type: object
                                    additionalProperties:
                                      type: string
                                    nullable: true
                                nullable: true
                              namespaces:
                                type: array
                                items:
                                  type: string
                                nullable: true
                              topologyKey:
                                type: string
                          nullable: true
                      nullable: true
                    tolerations:
                      type: array
                      items:
                        type: object
                        properties:
                          effect:
                            type: string
                            nullable: true
                          key:
                            type: string
                            nullable: true
                          operator:
                            type: string
                            nullable: true
                          tolerationSeconds:
                            type: integer
                            format: int64
                            nullable: true
                          value:
                            type: string
                            nullable: true
                      nullable: true
                    topologySpreadConstraints:
                      type: array
                      items:
                        type: object
                        required:
                          - maxSkew
                          - topologyKey
                          - whenUnsatisfiable
                        properties:
                          labelSelector:
                            type: object
                            properties:
                              matchExpressions:
                                type: array
                                items:
                                  type: object
                                  required:
                                    - key
                                    - operator
                                  properties:
                                    key:
                                      type: string
                                    operator:
                                      type: string
                                    values:
                                      type: array
                                      items:
                                        type: string
                                      nullable: true
                                nullable: true
                              matchLabels:
                                type: object
                                additionalProperties:
                                  type: string
                                nullable: true
                            nullable: true
                          matchLabelKeys:
                            type: array
                            items:
                              type: string
                            nullable: true
                          maxSkew:
                            type: integer
                            format: int32
                          minDomains:
                            type: integer
                            format: int32
                            nullable: true
                          nodeAffinityPolicy:
                            type: string
                            nullable: true
                          nodeTaintsPolicy:
                            type: string
                            nullable: true
                          topologyKey:
                            type: string
                          whenUnsatisfiable:
                            type: string
                      nullable: true
                  nullable: true
                  description: On which nodes the pod may run.
                resources:
                  type: object
                  properties:
                    claims:
                      type: array
                      items:
                        type: object
                        required:
                          - name
                        properties:
                          name:
                            type: string
                          request:
                            type: string
                            nullable: true
                      nullable: true
                    limits:
                      type: object
                      additionalProperties:
                        anyOf:
                          - type: integer
                          - type: string
                        pattern: ^([+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+))?)$
                        x-kubernetes-int-or-string: true
                      nullable: true
                    requests:
                      type: object
                      additionalProperties:
                        anyOf:
                          - type: integer
                          - type: string
                        pattern: ^([+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+))?)$
                        x-kubernetes-int-or-string: true
                      nullable: true
                  nullable: true
                  description: Requests and limits of the driver's container.
              description: The desired state of the CephCOSIDriver.
            status:
              type: object
              properties:
                conditions:
                  type: array
                  items:
                    type: object
                    properties:
                      lastHeartbeatTime:
                        type: string
                        format: date-time
                        nullable: true
                        description: When the condition was last written.
                      lastTransitionTime:
                        type: string
                        format: date-time
                        nullable: true
                        description: When the condition last changed.
                      message:
                        type: string
                        nullable: true
                        description: The reason as a sentence.
                      reason:
                        type: string
                        nullable: true
                        description: The reason as a code.
                      status:
                        type: string
                        nullable: true
                        description: Whether the condition holds, as `True`, `False` or `Unknown`.
                      type:
                        type: string
                        nullable: true
                        description: The name of the condition.
                  nullable: true
                  description: The condition `Ready` says what the object waits for, or why it failed.
                observedGeneration:
                  type: integer
                  format: int64
                  nullable: true
                  description: The generation of the object when it was last ready.
                phase:
                  type: string
                  nullable: true
                  description: The state in one word, such as `Ready`.
              x-kubernetes-preserve-unknown-fields: true
              description: The state of the CephCOSIDriver that the operator last observed.
