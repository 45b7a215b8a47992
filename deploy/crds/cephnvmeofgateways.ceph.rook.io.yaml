# Made from the models in orchestrator by `make crds`; not edited by hand.
# yamllint disable rule:line-length
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: cephnvmeofgateways.ceph.rook.io
spec:
  group: ceph.rook.io
  names:
    kind: CephNVMeOFGateway
    listKind: CephNVMeOFGatewayList
    plural: cephnvmeofgateways
    shortNames:
      - nvmeof
    singular: cephnvmeofgateway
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
          description: Gateways that serve block devices (RBD images) with the protocol NVMe over TCP.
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
                - group
                - instances
              properties:
                annotations:
                  type: object
                  additionalProperties:
                    type: string
                  nullable: true
                  description: Annotations of the Deployments and their pods.
                configMapRef:
                  type: string
                  nullable: true
                  description: A ConfigMap whose key `config` has the whole nvmeof.conf, in place of the
                    one that is made.
                group:
                  type: string
                  minLength: 1
                  description: The gateways' group in Ceph. Gateways of one group take over from each
                    other.
                hostNetwork:
                  type: boolean
                  nullable: true
                  description: Whether the pods use the network of their node. Without it, the cluster's
                    setting counts.
                image:
                  type: string
                  maxLength: 1024
                  nullable: true
                  description: The gateway's image, in place of the one in Ceph's option `mgr/cephadm/container_image_nvmeof`.
                instances:
                  type: integer
                  minimum: 1
                  description: The number of gateways.
                labels:
                  type: object
                  additionalProperties:
                    type: string
                  nullable: true
                  description: Labels of the Deployments and their pods.
                livenessProbe:
                  type: object
                  properties:
                    disabled:
                      type: boolean
                      nullable: true
                      description: Leaves this probe out of the pods.
                    probe:
                      type: object
                      properties:
                        exec:
                          type: object
                          properties:
                            command:
                              type: array
                              items:
                                type: string
                              nullable: true
                          nullable: true
                        failureThreshold:
                          type: integer
                          format: int32
                          nullable: true
                        grpc:
                          type: object
                          required:
                            - port
                          properties:
                            port:
                              type: integer
                              format: int32
                            service:
                              type: string
                              nullable: true
                          nullable: true
                        httpGet:
                          type: object
                          required:
                            - port
                          properties:
                            host:
                              type: string
                              nullable: true
                            httpHeaders:
                              type: array
                              items:
                                type: object
                                required:
                                  - name
                                  - value
                                properties:
                                  name:
                                    type: string
                                  value:
                                    type: string
                              nullable: true
                            path:
                              type: string
                              nullable: true
                            port:
                              anyOf:
                                - type: integer
                                - type: string
                              x-kubernetes-int-or-string: true
                            scheme:
                              type: string
                              nullable: true
                          nullable: true
                        initialDelaySeconds:
                          type: integer
                          format: int32
                          nullable: true
                        periodSeconds:
                          type: integer
                          format: int32
                          nullable: true
                        successThreshold:
                          type: integer
                          format: int32
                          nullable: true
                        tcpSocket:
                          type: object
                          required:
                            - port
                          properties:
                            host:
                              type: string
                              nullable: true
                            port:
                              anyOf:
                                - type: integer
                                - type: string
                              x-kubernetes-int-or-string: true
                          nullable: true
                        terminationGracePeriodSeconds:
                          type: integer
                          format: int64
                          nullable: true
                        timeoutSeconds:
                          type: integer
                          format: int32
                          nullable: true
                      nullable: true
                      description: Settings for the probe, with the same fields as in a container.
                  nullable: true
                  description: Restarts a gateway that does not answer at its `ioPort`. Without this section
                    there is no probe.
                nvmeofConfig:
                  type: object
                  additionalProperties:
                    type: object
                    additionalProperties:
                      type: string
                  nullable: true
                  description: Options for nvmeof.conf, by section. They override the defaults.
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
                  description: On which nodes the pods may run.
                pool:
                  type: string
                  minLength: 1
                  nullable: true
                  description: The pool in which the gateways keep their state. It must exist. The default
                    is .nvmeof.
                ports:
                  type: object
                  properties:
                    discoveryPort:
                      type: integer
                      minimum: 1
                      maximum: 65535
                      nullable: true
                      description: The port at which clients ask for subsystems. The default is 8009.
                    gatewayPort:
                      type: integer
                      minimum: 1
                      maximum: 65535
                      nullable: true
                      description: The port for management. The default is 5500.
                    ioPort:
                      type: integer
                      minimum: 1
                      maximum: 65535
                      nullable: true
                      description: The port for data. Give it to the listeners that you add. The default
                        is 4420.
                    monitorPort:
                      type: integer
                      minimum: 1
                      maximum: 65535
                      nullable: true
                      description: The port at which the gateway hears from its client of the mons. The
                        default is 5499.
                  nullable: true
                  description: The ports of each gateway and of its Service.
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
                  nullable: true
                  description: Requests and limits of each gateway.
              description: The desired state of the CephNVMeOFGateway.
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
                      description: The key of the gateways.
                  nullable: true
                  description: The gateways' keys. Only Rook writes this.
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
              description: The state of the CephNVMeOFGateway that the operator last observed.
