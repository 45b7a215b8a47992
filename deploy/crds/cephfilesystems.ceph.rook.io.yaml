# Made from the models in orchestrator by `make crds`; not edited by hand.
# yamllint disable rule:line-length
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: cephfilesystems.ceph.rook.io
spec:
  group: ceph.rook.io
  names:
    kind: CephFilesystem
    listKind: CephFilesystemList
    plural: cephfilesystems
    shortNames:
      - cephfs
    singular: cephfilesystem
  scope: Namespaced
  versions:
    - name: v1
      served: true
      storage: true
      subresources:
        status: {}
      additionalPrinterColumns:
        - name: ActiveMDS
          type: integer
          jsonPath: .spec.metadataServer.activeCount
          description: How many MDS are wanted that are active
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
        - name: Phase
          type: string
          jsonPath: .status.phase
      schema:
        openAPIV3Schema:
          description: 'A filesystem that many clients use at the same time: its pools, and the daemons
            (MDS) that serve it.'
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
              description: 'A filesystem.


                If `dataPools` is missing, the filesystem must exist already, and only its MDS are managed.'
              type: object
              required:
                - metadataPool
                - metadataServer
              properties:
                dataPools:
                  type: array
                  items:
                    type: object
                    properties:
                      application:
                        type: string
                        nullable: true
                      compressionMode:
                        type: string
                        enum:
                          - none
                          - passive
                          - aggressive
                          - force
                          - ''
                        nullable: true
                      crushRoot:
                        type: string
                        nullable: true
                      deviceClass:
                        type: string
                        nullable: true
                      enableCrushUpdates:
                        type: boolean
                        nullable: true
                      enableRBDStats:
                        type: boolean
                        nullable: true
                      erasureCoded:
                        type: object
                        required:
                          - codingChunks
                          - dataChunks
                        properties:
                          algorithm:
                            type: string
                            enum:
                              - isa
                              - jerasure
                            nullable: true
                          codingChunks:
                            type: integer
                            minimum: 0
                          crushNumFailureDomains:
                            type: integer
                            minimum: 1
                            format: int32
                            nullable: true
                          crushOSDsPerFailureDomain:
                            type: integer
                            minimum: 1
                            format: int32
                            nullable: true
                          dataChunks:
                            type: integer
                            minimum: 0
                          stripeUnit:
                            enum:
                              - 4Ki
                              - 16Ki
                              - 64Ki
                              - 256Ki
                              - 1Mi
                            x-kubernetes-int-or-string: true
                            nullable: true
                        nullable: true
                      failureDomain:
                        type: string
                        nullable: true
                      mirroring:
                        type: object
                        properties:
                          enabled:
                            type: boolean
                            nullable: true
                          mode:
                            type: string
                            enum:
                              - pool
                              - image
                              - init-only
                            nullable: true
                          peers:
                            type: object
                            properties:
                              secretNames:
                                type: array
                                items:
                                  type: string
                                nullable: true
                            nullable: true
                          snapshotSchedules:
                            type: array
                            items:
                              type: object
                              properties:
                                interval:
                                  type: string
                                  nullable: true
                                path:
                                  type: string
                                  nullable: true
                                startTime:
                                  type: string
                                  nullable: true
                            nullable: true
                        nullable: true
                      name:
                        type: string
                        nullable: true
                      parameters:
                        type: object
                        additionalProperties:
                          type: string
                        nullable: true
                      quotas:
                        type: object
                        properties:
                          maxBytes:
                            type: integer
                            format: int64
                            nullable: true
                          maxObjects:
                            type: integer
                            format: int64
                            nullable: true
                          maxSize:
                            type: string
                            pattern: ^([0-9]+[\.]?[0-9]*([KMGTPE]i|[kMGTPE])?)$
                            nullable: true
                        nullable: true
                      replicated:
                        type: object
                        required:
                          - size
                        properties:
                          hybridStorage:
                            type: object
                            required:
                              - primaryDeviceClass
                              - secondaryDeviceClass
                            properties:
                              primaryDeviceClass:
                                type: string
                                minLength: 1
                              secondaryDeviceClass:
                                type: string
                                minLength: 1
                            nullable: true
                          replicasPerFailureDomain:
                            type: integer
                            minimum: 1
                            nullable: true
                          requireSafeReplicaSize:
                            type: boolean
                            nullable: true
                          size:
                            type: integer
                            minimum: 0
                          subFailureDomain:
                            type: string
                            nullable: true
                          targetSizeRatio:
                            type: number
                            minimum: 0
                            nullable: true
                        nullable: true
                      statusCheck:
                        type: object
                        properties:
                          mirror:
                            type: object
                            properties:
                              disabled:
                                type: boolean
                                nullable: true
                              interval:
                                type: string
                                nullable: true
                              timeout:
                                type: string
                                nullable: true
                            nullable: true
                        nullable: true
                  nullable: true
                metadataPool:
                  type: object
                  properties:
                    application:
                      type: string
                      nullable: true
                    compressionMode:
                      type: string
                      enum:
                        - none
                        - passive
                        - aggressive
                        - force
                        - ''
                      nullable: true
                    crushRoot:
                      type: string
                      nullable: true
                    deviceClass:
                      type: string
                      nullable: true
                    enableCrushUpdates:
                      type: boolean
                      nullable: true
                    enableRBDStats:
                      type: boolean
                      nullable: true
                    erasureCoded:
                      type: object
                      required:
                        - codingChunks
                        - dataChunks
                      properties:
                        algorithm:
                          type: string
                          enum:
                            - isa
                            - jerasure
                          nullable: true
                        codingChunks:
                          type: integer
                          minimum: 0
                        crushNumFailureDomains:
                          type: integer
                          minimum: 1
                          format: int32
                          nullable: true
                        crushOSDsPerFailureDomain:
                          type: integer
                          minimum: 1
                          format: int32
                          nullable: true
                        dataChunks:
                          type: integer
                          minimum: 0
                        stripeUnit:
                          enum:
                            - 4Ki
                            - 16Ki
                            - 64Ki
                            - 256Ki
                            - 1Mi
                          x-kubernetes-int-or-string: true
                          nullable: true
                      nullable: true
                    failureDomain:
                      type: string
                      nullable: true
                    mirroring:
                      type: object
                      properties:
                        enabled:
                          type: boolean
                          nullable: true
                        mode:
                          type: string
                          enum:
                            - pool
                            - image
                            - init-only
                          nullable: true
                        peers:
                          type: object
                          properties:
                            secretNames:
                              type: array
                              items:
                                type: string
                              nullable: true
                          nullable: true
                        snapshotSchedules:
                          type: array
                          items:
                            type: object
                            properties:
                              interval:
                                type: string
                                nullable: true
                              path:
                                type: string
                                nullable: true
                              startTime:
                                type: string
                                nullable: true
                          nullable: true
                      nullable: true
                    name:
                      type: string
                      nullable: true
                    parameters:
                      type: object
                      additionalProperties:
                        type: string
                      nullable: true
                    quotas:
                      type: object
                      properties:
                        maxBytes:
                          type: integer
                          format: int64
                          nullable: true
                        maxObjects:
                          type: integer
                          format: int64
                          nullable: true
                        maxSize:
                          type: string
                          pattern: ^([0-9]+[\.]?[0-9]*([KMGTPE]i|[kMGTPE])?)$
                          nullable: true
                      nullable: true
                    replicated:
                      type: object
                      required:
                        - size
                      properties:
                        hybridStorage:
                          type: object
                          required:
                            - primaryDeviceClass
                            - secondaryDeviceClass
                          properties:
                            primaryDeviceClass:
                              type: string
                              minLength: 1
                            secondaryDeviceClass:
                              type: string
                              minLength: 1
                          nullable: true
                        replicasPerFailureDomain:
                          type: integer
                          minimum: 1
                          nullable: true
                        requireSafeReplicaSize:
                          type: boolean
                          nullable: true
                        size:
                          type: integer
                          minimum: 0
                        subFailureDomain:
                          type: string
                          nullable: true
                        targetSizeRatio:
                          type: number
                          minimum: 0
                          nullable: true
                      nullable: true
                    statusCheck:
                      type: object
                      properties:
                        mirror:
                          type: object
                          properties:
                            disabled:
                              type: boolean
                              nullable: true
                            interval:
                              type: string
                              nullable: true
                            timeout:
                              type: string
                              nullable: true
                          nullable: true
                      nullable: true
                metadataServer:
                  type: object
                  required:
                    - activeCount
                  properties:
                    activeCount:
                      type: integer
                      minimum: 1
                      maximum: 50
                    activeStandby:
                      type: boolean
                      nullable: true
                    annotations:
                      type: object
                      additionalProperties:
                        type: string
                      nullable: true
                    cacheMemoryLimitFactor:
                      type: number
                      minimum: 0
                      maximum: 1
                      nullable: true
                    cacheMemoryRequestFactor:
                      type: number
                      minimum: 0
                      maximum: 1
                      nullable: true
                    labels:
                      type: object
                      additionalProperties:
                        type: string
                      nullable: true
                    livenessProbe:
                      type: object
                      properties:
                        disabled:
                          type: boolean
                          nullable: true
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
                      nullable: true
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
                    priorityClassName:
                      type: string
                      nullable: true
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
                    startupProbe:
                      type: object
                      properties:
                        disabled:
                          type: boolean
                          nullable: true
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
                      nullable: true
                mirroring:
                  type: object
                  properties:
                    enabled:
                      type: boolean
                      nullable: true
                    peers:
                      type: object
                      properties:
                        secretNames:
                          type: array
                          items:
                            type: string
                          nullable: true
                      nullable: true
                    snapshotRetention:
                      type: array
                      items:
                        type: object
                        properties:
                          duration:
                            type: string
                            nullable: true
                          path:
                            type: string
                            nullable: true
                      nullable: true
                    snapshotSchedules:
                      type: array
                      items:
                        type: object
                        properties:
                          interval:
                            type: string
                            nullable: true
                          path:
                            type: string
                            nullable: true
                          startTime:
                            type: string
                            nullable: true
                      nullable: true
                  nullable: true
                preserveFilesystemOnDelete:
                  type: boolean
                  nullable: true
                preservePoolNames:
                  type: boolean
                  nullable: true
                preservePoolsOnDelete:
                  type: boolean
                  nullable: true
                statusCheck:
                  type: object
                  properties:
                    mirror:
                      type: object
                      properties:
                        disabled:
                          type: boolean
                          nullable: true
                        interval:
                          type: string
                          nullable: true
                        timeout:
                          type: string
                          nullable: true
                      nullable: true
                  nullable: true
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
                        keyGeneration:
                          type: integer
                          format: int32
                          nullable: true
                        keyType:
                          type: string
                          nullable: true
                      nullable: true
                  nullable: true
                conditions:
                  type: array
                  items:
                    type: object
                    properties:
                      lastHeartbeatTime:
                        type: string
                        format: date-time
                        nullable: true
                      lastTransitionTime:
                        type: string
                        format: date-time
                        nullable: true
                      message:
                        type: string
                        nullable: true
                      reason:
                        type: string
                        nullable: true
                      status:
                        type: string
                        nullable: true
                      type:
                        type: string
                        nullable: true
                  nullable: true
                info:
                  type: object
                  additionalProperties:
                    type: string
                  nullable: true
                mirroringStatus:
                  type: object
                  properties:
                    daemonsStatus:
                      type: array
                      items:
                        type: object
                        properties:
                          daemon_id:
                            type: integer
                            nullable: true
                          filesystems:
                            type: array
                            items:
                              type: object
                              properties:
                                directory_count:
                                  type: integer
                                  nullable: true
                                filesystem_id:
                                  type: integer
                                  nullable: true
                                name:
                                  type: string
                                  nullable: true
                                peers:
                                  type: array
                                  items:
                                    type: object
                                    properties:
                                      remote:
                                        type: object
                                        properties:
                                          client_name:
                                            type: string
                                            nullable: true
                                          cluster_name:
                                            type: string
                                            nullable: true
                                          fs_name:
                                            type: string
                                            nullable: true
                                        nullable: true
                                      stats:
                                        type: object
                                        properties:
                                          failure_count:
                                            type: integer
                                            nullable: true
                                          recovery_count:
                                            type: integer
                                            nullable: true
                                        nullable: true
                                      uuid:
                                        type: string
                                        nullable: true
                                  nullable: true
                            nullable: true
                      nullable: true
                    details:
                      type: string
                      nullable: true
                    lastChanged:
                      type: string
                      nullable: true
                    lastChecked:
                      type: string
                      nullable: true
                  nullable: true
                observedGeneration:
                  type: integer
                  format: int64
                  nullable: true
                phase:
                  type: string
                  nullable: true
                snapshotScheduleStatus:
                  type: object
                  properties:
                    details:
                      type: string
                      nullable: true
                    lastChanged:
                      type: string
                      nullable: true
                    lastChecked:
                      type: string
                      nullable: true
                    snapshotSchedules:
                      type: array
                      items:
                        type: object
                        properties:
                          fs:
                            type: string
                            nullable: true
                          path:
                            type: string
                            nullable: true
                          rel_path:
                            type: string
                            nullable: true
                          retention:
                            type: object
                            additionalProperties:
                              type: integer
                            nullable: true
                          schedule:
                            type: string
                            nullable: true
                      nullable: true
                  nullable: true
              x-kubernetes-preserve-unknown-fields: true
