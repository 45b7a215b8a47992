# Made from the models in orchestrator by `make crds`; not edited by hand.
# yamllint disable rule:line-length
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: cephobjectstores.ceph.rook.io
spec:
  group: ceph.rook.io
  names:
    kind: CephObjectStore
    listKind: CephObjectStoreList
    plural: cephobjectstores
    shortNames:
      - cephos
    singular: cephobjectstore
  scope: Namespaced
  versions:
    - name: v1
      served: true
      storage: true
      subresources:
        status: {}
        scale:
          specReplicasPath: .spec.gateway.instances
          statusReplicasPath: .status.replicas
          labelSelectorPath: .status.selector
      additionalPrinterColumns:
        - name: Phase
          type: string
          jsonPath: .status.phase
        - name: Endpoint
          type: string
          jsonPath: .status.info.endpoint
        - name: SecureEndpoint
          type: string
          jsonPath: .status.info.secureEndpoint
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
      schema:
        openAPIV3Schema:
          description: 'A store of objects in buckets, which clients reach over HTTP with the protocols
            S3 and Swift: its pools, and the gateways (RGW) that serve it.'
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
              description: An object store. If the manifest does not describe its pools, they must exist
                already.
              type: object
              properties:
                allowUsersInNamespaces:
                  type: array
                  items:
                    type: string
                  nullable: true
                auth:
                  type: object
                  properties:
                    keystone:
                      type: object
                      required:
                        - acceptedRoles
                        - serviceUserSecretName
                        - url
                      properties:
                        acceptedRoles:
                          type: array
                          items:
                            type: string
                        implicitTenants:
                          type: string
                          nullable: true
                        revocationInterval:
                          type: integer
                          format: int64
                          nullable: true
                        serviceUserSecretName:
                          type: string
                        tokenCacheSize:
                          type: integer
                          format: int64
                          nullable: true
                        url:
                          type: string
                      nullable: true
                  nullable: true
                dataPool:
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
                    parameters:
                      type: object
                      additionalProperties:
                        type: string
                      x-kubernetes-preserve-unknown-fields: true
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
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                  nullable: true
                defaultRealm:
                  type: boolean
                  nullable: true
                gateway:
                  type: object
                  properties:
                    additionalVolumeMounts:
                      type: array
                      items:
                        type: object
                        required:
                          - subPath
                          - volumeSource
                        properties:
                          subPath:
                            type: string
                          volumeSource:
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                    annotations:
                      type: object
                      additionalProperties:
                        type: string
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                    caBundleRef:
                      type: string
                      nullable: true
                    dashboardEnabled:
                      type: boolean
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                    disableMultisiteSyncTraffic:
                      type: boolean
                      nullable: true
                    externalRgwEndpoints:
                      type: array
                      items:
                        type: object
                        properties:
                          hostname:
                            type: string
                            nullable: true
                          ip:
                            type: string
                            nullable: true
                      nullable: true
                    hostNetwork:
                      type: boolean
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                    instances:
                      type: integer
                      format: int32
                      nullable: true
                    labels:
                      type: object
                      additionalProperties:
                        type: string
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                    opsLogSidecar:
                      type: object
                      properties:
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
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                    port:
                      type: integer
                      format: int32
                      nullable: true
                    priorityClassName:
                      type: string
                      nullable: true
                    readAffinity:
                      type: object
                      required:
                        - type
                      properties:
                        type:
                          type: string
                          enum:
                            - localize
                            - balance
                            - default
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
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                    rgwCommandFlags:
                      type: object
                      additionalProperties:
                        type: string
                      nullable: true
                    rgwConfig:
                      type: object
                      additionalProperties:
                        type: string
                      nullable: true
                    rgwConfigFromSecret:
                      type: object
                      additionalProperties:
                        type: object
                        required:
                          - key
                        properties:
                          key:
                            type: string
                          name:
                            type: string
                            nullable: true
                          optional:
                            type: boolean
                            nullable: true
                      nullable: true
                    securePort:
                      type: integer
                      minimum: 0
                      maximum: 65535
                      nullable: true
                    service:
                      type: object
                      properties:
                        annotations:
                          type: object
                          additionalProperties:
                            type: string
                          nullable: true
                        labels:
                          type: object
                          additionalProperties:
                            type: string
                          nullable: true
                      nullable: true
                    sslCertificateRef:
                      type: string
                      nullable: true
                  nullable: true
                healthCheck:
                  type: object
                  properties:
                    readinessProbe:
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
                      x-kubernetes-preserve-unknown-fields: true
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
                  nullable: true
                hosting:
                  type: object
                  properties:
                    advertiseEndpoint:
                      type: object
                      required:
                        - dnsName
                        - port
                        - useTls
                      properties:
                        dnsName:
                          type: string
                          minLength: 1
                        port:
                          type: integer
                          minimum: 1
                          maximum: 65535
                        useTls:
                          type: boolean
                      nullable: true
                    dnsNames:
                      type: array
                      items:
                        type: string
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
                    parameters:
                      type: object
                      additionalProperties:
                        type: string
                      x-kubernetes-preserve-unknown-fields: true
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
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                  nullable: true
                preservePoolsOnDelete:
                  type: boolean
                  nullable: true
                protocols:
                  type: object
                  properties:
                    enableAPIs:
                      type: array
                      items:
                        type: string
                        enum:
                          - s3
                          - s3website
                          - swift
                          - swift_auth
                          - admin
                          - sts
                          - iam
                          - notifications
                      nullable: true
                    s3:
                      type: object
                      properties:
                        authUseKeystone:
                          type: boolean
                          nullable: true
                        enabled:
                          type: boolean
                          nullable: true
                      nullable: true
                    swift:
                      type: object
                      properties:
                        accountInUrl:
                          type: boolean
                          nullable: true
                        urlPrefix:
                          type: string
                          nullable: true
                        versioningEnabled:
                          type: boolean
                          nullable: true
                      nullable: true
                  nullable: true
                security:
                  type: object
                  properties:
                    cipherSuites:
                      type: array
                      maxItems: 1000
                      items:
                        type: string
                      nullable: true
                    ciphers:
                      type: array
                      maxItems: 1000
                      items:
                        type: string
                      nullable: true
                    keyRotation:
                      type: object
                      properties:
                        enabled:
                          type: boolean
                          nullable: true
                        schedule:
                          type: string
                          nullable: true
                      nullable: true
                    kms:
                      type: object
                      properties:
                        connectionDetails:
                          type: object
                          additionalProperties:
                            type: string
                          x-kubernetes-preserve-unknown-fields: true
                          nullable: true
                        tokenSecretName:
                          type: string
                          nullable: true
                      nullable: true
                    s3:
                      type: object
                      properties:
                        connectionDetails:
                          type: object
                          additionalProperties:
                            type: string
                          x-kubernetes-preserve-unknown-fields: true
                          nullable: true
                        tokenSecretName:
                          type: string
                          nullable: true
                      nullable: true
                    sslOptions:
                      type: object
                      properties:
                        defaultWorkarounds:
                          type: boolean
                          nullable: true
                        noCompression:
                          type: boolean
                          nullable: true
                        singleDiffieHellmanUse:
                          type: boolean
                          nullable: true
                        sslv2:
                          type: boolean
                          nullable: true
                        sslv3:
                          type: boolean
                          nullable: true
                        tlsv1_0:
                          type: boolean
                          nullable: true
                        tlsv1_1:
                          type: boolean
                          nullable: true
                        tlsv1_2:
                          type: boolean
                          nullable: true
                      nullable: true
                    tlsGroups:
                      type: array
                      items:
                        type: string
                      nullable: true
                  nullable: true
                sharedPools:
                  type: object
                  properties:
                    dataPoolName:
                      type: string
                      nullable: true
                    metadataPoolName:
                      type: string
                      nullable: true
                    poolPlacements:
                      type: array
                      items:
                        type: object
                        required:
                          - dataPoolName
                          - metadataPoolName
                          - name
                        properties:
                          dataNonECPoolName:
                            type: string
                            nullable: true
                          dataPoolName:
                            type: string
                            minLength: 1
                          default:
                            type: boolean
                            nullable: true
                          metadataPoolName:
                            type: string
                            minLength: 1
                          name:
                            type: string
                            pattern: ^([a-zA-Z0-9._/-]+)$
                            minLength: 1
                          storageClasses:
                            type: array
                            maxItems: 10
                            items:
                              type: object
                              required:
                                - dataPoolName
                                - name
                              properties:
                                dataPoolName:
                                  type: string
                                  minLength: 1
                                name:
                                  type: string
                                  pattern: ^([a-zA-Z0-9._/-]+)$
                                  minLength: 1
                            nullable: true
                      nullable: true
                    preserveRadosNamespaceDataOnDelete:
                      type: boolean
                      nullable: true
                  nullable: true
                zone:
                  type: object
                  required:
                    - name
                  properties:
                    name:
                      type: string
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
                endpoints:
                  type: object
                  properties:
                    insecure:
                      type: array
                      items:
                        type: string
                      nullable: true
                    secure:
                      type: array
                      items:
                        type: string
                      nullable: true
                  nullable: true
                info:
                  type: object
                  additionalProperties:
                    type: string
                  nullable: true
                message:
                  type: string
                  nullable: true
                observedGeneration:
                  type: integer
                  format: int64
                  nullable: true
                phase:
                  type: string
                  nullable: true
                replicas:
                  type: integer
                  format: int32
                  nullable: true
                selector:
                  type: string
                  nullable: true
              x-kubernetes-preserve-unknown-fields: true
