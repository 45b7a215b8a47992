# Made from the models in orchestrator by `make crds`; not edited by hand.
# yamllint disable rule:line-length
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: cephrbdmirrors.ceph.rook.io
spec:
  group: ceph.rook.io
  names:
    kind: CephRBDMirror
    listKind: CephRBDMirrorList
    plural: cephrbdmirrors
    shortNames:
      - cephrbdm
    singular: cephrbdmirror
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
          description: The daemons that copy images from another cluster into this one (rbd-mirror).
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
              required:
                - count
              properties:
                annotations:
                  type: object
                  additionalProperties:
                    type: string
                  x-kubernetes-preserve-unknown-fields: true
                  nullable: true
                  description: Annotations for the pods.
                count:
                  type: integer
                  minimum: 1
                  description: How many daemons share the work. If one fails, the others take over its
                    images.
                labels:
                  type: object
                  additionalProperties:
                    type: string
                  x-kubernetes-preserve-unknown-fields: true
                  nullable: true
                  description: Labels for the pods.
                peers:
                  type: object
                  properties:
                    secretNames:
                      type: array
                      items:
                        type: string
                      nullable: true
                      description: The Secrets with the bootstrap tokens of the peers.
                  nullable: true
                  description: Secrets with tokens of other clusters. Each names its pool. Prefer `mirroring.peers`
                    of the CephBlockPool.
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
                  x-kubernetes-preserve-unknown-fields: true
                  nullable: true
                  description: The hosts or nodes on which the daemons may run.
                priorityClassName:
                  type: string
                  nullable: true
                  description: The priority class of the pods.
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
                  x-kubernetes-preserve-unknown-fields: true
                  nullable: true
                  description: Requests and limits for the memory and processor time of each daemon.
              description: The desired state of the CephRBDMirror.
            status:
              type: object
              properties:
                cephx:
                  type: object
                  properties:
                    daemon:
                      type: object
                      properties:
                        keyCephVersion:
                          type: string
                          nullable: true
                          description: The version of Ceph at the last rotation.
                        keyGeneration:
                          type: integer
                          format: int32
                          nullable: true
                          description: The generation that all these keys have reached.
                        keyType:
                          type: string
                          nullable: true
                          description: The type of the keys.
                      nullable: true
                      description: The keys of the MDS.
                  nullable: true
                  description: The generation of the daemons' keys.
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
                  description: Details about the phase.
                observedGeneration:
                  type: integer
                  format: int64
                  nullable: true
                  description: The last generation of the spec that was applied.
                phase:
                  type: string
                  nullable: true
                  description: The state of the daemons, such as `Ready`.
              x-kubernetes-preserve-unknown-fields: true
              description: The state of the CephRBDMirror that the operator last observed.
