# Made from the models in orchestrator by `make crds`; not edited by hand.
# yamllint disable rule:line-length
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: cephclusters.ceph.rook.io
spec:
  group: ceph.rook.io
  names:
    kind: CephCluster
    listKind: CephClusterList
    plural: cephclusters
    shortNames:
      - ceph
    singular: cephcluster
  scope: Namespaced
  versions:
    - name: v1
      served: true
      storage: true
      subresources:
        status: {}
      additionalPrinterColumns:
        - name: DataDirHostPath
          type: string
          jsonPath: .spec.dataDirHostPath
          description: Directory used on the nodes
        - name: MonCount
          type: string
          jsonPath: .spec.mon.count
          description: Number of mons
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
        - name: Phase
          type: string
          jsonPath: .status.phase
        - name: Message
          type: string
          jsonPath: .status.message
          description: What happens, or what keeps it from happening
        - name: Health
          type: string
          jsonPath: .status.ceph.health
          description: Ceph's health
        - name: External
          type: boolean
          jsonPath: .spec.external.enable
        - name: FSID
          type: string
          jsonPath: .status.ceph.fsid
          description: Ceph's id of the cluster
      schema:
        openAPIV3Schema:
          description: 'A Ceph cluster: which daemons run where, and which disks hold its data.'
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
                annotations:
                  type: object
                  additionalProperties:
                    type: object
                    additionalProperties:
                      type: string
                  x-kubernetes-preserve-unknown-fields: true
                  nullable: true
                cephConfig:
                  type: object
                  additionalProperties:
                    type: object
                    additionalProperties:
                      type: string
                  nullable: true
                cephConfigFromSecret:
                  type: object
                  additionalProperties:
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
                cephVersion:
                  type: object
                  properties:
                    allowUnsupported:
                      type: boolean
                      nullable: true
                    image:
                      type: string
                      nullable: true
                    imagePullPolicy:
                      type: string
                      enum:
                        - IfNotPresent
                        - Always
                        - Never
                        - ''
                      nullable: true
                  nullable: true
                cleanupPolicy:
                  type: object
                  properties:
                    allowUninstallWithVolumes:
                      type: boolean
                      nullable: true
                    confirmation:
                      type: string
                      pattern: ^((yes-really-destroy-data)?)$
                      nullable: true
                    sanitizeDisks:
                      type: object
                      properties:
                        dataSource:
                          type: string
                          enum:
                            - zero
                            - random
                          nullable: true
                        iteration:
                          type: integer
                          format: int32
                          nullable: true
                        method:
                          type: string
                          enum:
                            - complete
                            - quick
                          nullable: true
                      nullable: true
                    wipeDevicesFromOtherClusters:
                      type: boolean
                      nullable: true
                  nullable: true
                continueUpgradeAfterChecksEvenIfNotHealthy:
                  type: boolean
                  nullable: true
                crashCollector:
                  type: object
                  properties:
                    daysToRetain:
                      type: integer
                      nullable: true
                    disable:
                      type: boolean
                      nullable: true
                  nullable: true
                csi:
                  type: object
                  properties:
                    cephfs:
                      type: object
                      properties:
                        fuseMountOptions:
                          type: string
                          nullable: true
                        kernelMountOptions:
                          type: string
                          nullable: true
                      nullable: true
                    readAffinity:
                      type: object
                      properties:
                        crushLocationLabels:
                          type: array
                          items:
                            type: string
                          nullable: true
                        enabled:
                          type: boolean
                          nullable: true
                      nullable: true
                    skipUserCreation:
                      type: boolean
                      nullable: true
                  nullable: true
                dashboard:
                  type: object
                  properties:
                    enabled:
                      type: boolean
                      nullable: true
                    port:
                      type: integer
                      minimum: 0
                      maximum: 65535
                      nullable: true
                    prometheusEndpoint:
                      type: string
                      nullable: true
                    prometheusEndpointSSLVerify:
                      type: boolean
                      nullable: true
                    ssl:
                      type: boolean
                      nullable: true
                    urlPrefix:
                      type: string
                      nullable: true
                  nullable: true
                dataDirHostPath:
                  type: string
                  pattern: ^((?s:/\S+.*)?)$
                  nullable: true
                disruptionManagement:
                  type: object
                  properties:
                    machineDisruptionBudgetNamespace:
                      type: string
                      nullable: true
                    manageMachineDisruptionBudgets:
                      type: boolean
                      nullable: true
                    managePodBudgets:
                      type: boolean
                      nullable: true
                    osdMaintenanceTimeout:
                      type: integer
                      format: int64
                      nullable: true
                    pgHealthCheckTimeout:
                      type: integer
                      format: int64
                      nullable: true
                    pgHealthyRegex:
                      type: string
                      nullable: true
                  nullable: true
                external:
                  type: object
                  properties:
                    enable:
                      type: boolean
                      nullable: true
                  x-kubernetes-preserve-unknown-fields: true
                  nullable: true
                healthCheck:
                  type: object
                  properties:
                    daemonHealth:
                      type: object
                      properties:
                        mon:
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
                        osd:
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
                        status:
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
                    livenessProbe:
                      type: object
                      additionalProperties:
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
                    muteHealthWarning:
                      type: object
                      maxProperties: 10
                      additionalProperties:
                        type: object
                        required:
                          - policy
                        properties:
                          policy:
                            type: string
                            enum:
                              - mute
                              - unmute
                      nullable: true
                    startupProbe:
                      type: object
                      additionalProperties:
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
                labels:
                  type: object
                  additionalProperties:
                    type: object
                    additionalProperties:
                      type: string
                  x-kubernetes-preserve-unknown-fields: true
                  nullable: true
                logCollector:
                  type: object
                  properties:
                    enabled:
                      type: boolean
                      nullable: true
                    maxLogSize:
                      anyOf:
                        - type: integer
                        - type: string
                      pattern: ^([+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+))?)$
                      x-kubernetes-int-or-string: true
                      nullable: true
                    periodicity:
                      type: string
                      pattern: ^((hourly|daily|weekly|monthly|1h|24h|1d)?)$
                      nullable: true
                  nullable: true
                mgr:
                  type: object
                  properties:
                    allowMultiplePerNode:
                      type: boolean
                      nullable: true
                    count:
                      type: integer
                      minimum: 0
                      maximum: 5
                      nullable: true
                    hostNetwork:
                      type: boolean
                      nullable: true
                    modules:
                      type: array
                      items:
                        type: object
                        properties:
                          enabled:
                            type: boolean
                            nullable: true
                          name:
                            type: string
                            nullable: true
                          settings:
                            type: object
                            properties:
                              balancerMode:
                                type: string
                                enum:
                                  - ''
                                  - crush-compat
                                  - upmap
                                  - read
                                  - upmap-read
                                nullable: true
                            nullable: true
                      nullable: true
                  nullable: true
                mon:
                  type: object
                  properties:
                    allowMultiplePerNode:
                      type: boolean
                      nullable: true
                    count:
                      type: integer
                      minimum: 0
                      maximum: 9
                      nullable: true
                    externalMonIDs:
                      type: array
                      items:
                        type: string
                      nullable: true
                    failureDomainLabel:
                      type: string
                      nullable: true
                    floatingMon:
                      type: object
                      required:
                        - configmapName
                        - name
                      properties:
                        configmapName:
                          type: string
                          minLength: 1
                          maxLength: 253
                        name:
                          type: string
                          pattern: ^([a-z])$
                      nullable: true
                    stretchCluster:
                      type: object
                      properties:
                        failureDomainLabel:
                          type: string
                          nullable: true
                        subFailureDomain:
                          type: string
                          nullable: true
                        zones:
                          type: array
                          items:
                            type: object
                            properties:
                              arbiter:
                                type: boolean
                                nullable: true
                              name:
                                type: string
                                nullable: true
                              volumeClaimTemplate:
                                type: object
                                properties:
                                  metadata:
                                    type: object
                                    properties:
                                      annotations:
                                        type: object
                                        additionalProperties:
                                          type: string
                                        nullable: true
                                      finalizers:
                                        type: array
                                        items:
                                          type: string
                                        nullable: true
                                      labels:
                                        type: object
                                        additionalProperties:
                                          type: string
                                        nullable: true
                                      name:
                                        type: string
                                        nullable: true
                                      namespace:
                                        type: string
                                        nullable: true
                                    nullable: true
                                  spec:
                                    type: object
                                    properties:
                                      accessModes:
                                        type: array
                                        items:
                                          type: string
                                        nullable: true
                                      dataSource:
                                        type: object
                                        required:
                                          - kind
                                          - name
                                        properties:
                                          apiGroup:
                                            type: string
                                            nullable: true
                                          kind:
                                            type: string
                                          name:
                                            type: string
                                        nullable: true
                                      dataSourceRef:
                                        type: object
                                        required:
                                          - kind
                                          - name
                                        properties:
                                          apiGroup:
                                            type: string
                                            nullable: true
                                          kind:
                                            type: string
                                          name:
                                            type: string
                                          namespace:
                                            type: string
                                            nullable: true
                                        nullable: true
                                      resources:
                                        type: object
                                        properties:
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
                                      selector:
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
                                      storageClassName:
                                        type: string
                                        nullable: true
                                      volumeAttributesClassName:
                                        type: string
                                        nullable: true
                                      volumeMode:
                                        type: string
                                        nullable: true
                                      volumeName:
                                        type: string
                                        nullable: true
                                    nullable: true
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                          nullable: true
                      nullable: true
                    volumeClaimTemplate:
                      type: object
                      properties:
                        metadata:
                          type: object
                          properties:
                            annotations:
                              type: object
                              additionalProperties:
                                type: string
                              nullable: true
                            finalizers:
                              type: array
                              items:
                                type: string
                              nullable: true
                            labels:
                              type: object
                              additionalProperties:
                                type: string
                              nullable: true
                            name:
                              type: string
                              nullable: true
                            namespace:
                              type: string
                              nullable: true
                          nullable: true
                        spec:
                          type: object
                          properties:
                            accessModes:
                              type: array
                              items:
                                type: string
                              nullable: true
                            dataSource:
                              type: object
                              required:
                                - kind
                                - name
                              properties:
                                apiGroup:
                                  type: string
                                  nullable: true
                                kind:
                                  type: string
                                name:
                                  type: string
                              nullable: true
                            dataSourceRef:
                              type: object
                              required:
                                - kind
                                - name
                              properties:
                                apiGroup:
                                  type: string
                                  nullable: true
                                kind:
                                  type: string
                                name:
                                  type: string
                                namespace:
                                  type: string
                                  nullable: true
                              nullable: true
                            resources:
                              type: object
                              properties:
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
                            selector:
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
                            storageClassName:
                              type: string
                              nullable: true
                            volumeAttributesClassName:
                              type: string
                              nullable: true
                            volumeMode:
                              type: string
                              nullable: true
                            volumeName:
                              type: string
                              nullable: true
                          nullable: true
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                    zones:
                      type: array
                      items:
                        type: object
                        properties:
                          arbiter:
                            type: boolean
                            nullable: true
                          name:
                            type: string
                            nullable: true
                          volumeClaimTemplate:
                            type: object
                            properties:
                              metadata:
                                type: object
                                properties:
                                  annotations:
                                    type: object
                                    additionalProperties:
                                      type: string
                                    nullable: true
                                  finalizers:
                                    type: array
                                    items:
                                      type: string
                                    nullable: true
                                  labels:
                                    type: object
                                    additionalProperties:
                                      type: string
                                    nullable: true
                                  name:
                                    type: string
                                    nullable: true
                                  namespace:
                                    type: string
                                    nullable: true
                                nullable: true
                              spec:
                                type: object
                                properties:
                                  accessModes:
                                    type: array
                                    items:
                                      type: string
                                    nullable: true
                                  dataSource:
                                    type: object
                                    required:
                                      - kind
                                      - name
                                    properties:
                                      apiGroup:
                                        type: string
                                        nullable: true
                                      kind:
                                        type: string
                                      name:
                                        type: string
                                    nullable: true
                                  dataSourceRef:
                                    type: object
                                    required:
                                      - kind
                                      - name
                                    properties:
                                      apiGroup:
                                        type: string
                                        nullable: true
                                      kind:
                                        type: string
                                      name:
                                        type: string
                                      namespace:
                                        type: string
                                        nullable: true
                                    nullable: true
                                  resources:
                                    type: object
                                    properties:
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
                                  selector:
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
                                  storageClassName:
                                    type: string
                                    nullable: true
                                  volumeAttributesClassName:
                                    type: string
                                    nullable: true
                                  volumeMode:
                                    type: string
                                    nullable: true
                                  volumeName:
                                    type: string
                                    nullable: true
                                nullable: true
                            x-kubernetes-preserve-unknown-fields: true
                            nullable: true
                      nullable: true
                  nullable: true
                monitoring:
                  type: object
                  properties:
                    enabled:
                      type: boolean
                      nullable: true
                    exporter:
                      type: object
                      properties:
                        hostNetwork:
                          type: boolean
                          nullable: true
                        perfCountersPrioLimit:
                          type: integer
                          format: int64
                          nullable: true
                        port:
                          type: integer
                          minimum: 1
                          maximum: 65535
                          nullable: true
                        statsPeriodSeconds:
                          type: integer
                          format: int64
                          nullable: true
                      nullable: true
                    externalMgrEndpoints:
                      type: array
                      items:
                        type: object
                        required:
                          - ip
                        properties:
                          hostname:
                            type: string
                            nullable: true
                          ip:
                            type: string
                          nodeName:
                            type: string
                            nullable: true
                          targetRef:
                            type: object
                            properties:
                              apiVersion:
                                type: string
                                nullable: true
                              fieldPath:
                                type: string
                                nullable: true
                              kind:
                                type: string
                                nullable: true
                              name:
                                type: string
                                nullable: true
                              namespace:
                                type: string
                                nullable: true
                              resourceVersion:
                                type: string
                                nullable: true
                              uid:
                                type: string
                                nullable: true
                            nullable: true
                      nullable: true
                    externalMgrPrometheusPort:
                      type: integer
                      minimum: 0
                      maximum: 65535
                      nullable: true
                    interval:
                      type: string
                      nullable: true
                    metricsDisabled:
                      type: boolean
                      nullable: true
                    port:
                      type: integer
                      minimum: 0
                      maximum: 65535
                      nullable: true
                  nullable: true
                network:
                  type: object
                  properties:
                    addressRanges:
                      type: object
                      properties:
                        cluster:
                          type: array
                          items:
                            type: string
                            pattern: ^[0-9a-fA-F:.]{2,}/[0-9]{1,3}$
                          nullable: true
                        public:
                          type: array
                          items:
                            type: string
                            pattern: ^[0-9a-fA-F:.]{2,}/[0-9]{1,3}$
                          nullable: true
                      nullable: true
                    connections:
                      type: object
                      properties:
                        compression:
                          type: object
                          properties:
                            enabled:
                              type: boolean
                              nullable: true
                          nullable: true
                        encryption:
                          type: object
                          properties:
                            enabled:
                              type: boolean
                              nullable: true
                          nullable: true
                        requireMsgr2:
                          type: boolean
                          nullable: true
                      nullable: true
                    dualStack:
                      type: boolean
                      nullable: true
                    hostNetwork:
                      type: boolean
                      nullable: true
                    ipFamily:
                      type: string
                      enum:
                        - IPv4
                        - IPv6
                      nullable: true
                    multiClusterService:
                      type: object
                      properties:
                        clusterID:
                          type: string
                          nullable: true
                        enabled:
                          type: boolean
                          nullable: true
                      nullable: true
                    provider:
                      type: string
                      enum:
                        - ''
                        - host
                        - multus
                      nullable: true
                    selectors:
                      type: object
                      additionalProperties:
                        type: string
                      nullable: true
                  x-kubernetes-preserve-unknown-fields: true
                  nullable: true
                placement:
                  type: object
                  additionalProperties:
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
                priorityClassNames:
                  type: object
                  additionalProperties:
                    type: string
                  x-kubernetes-preserve-unknown-fields: true
                  nullable: true
                removeOSDsIfOutAndSafeToRemove:
                  type: boolean
                  nullable: true
                resources:
                  type: object
                  additionalProperties:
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
                security:
                  type: object
                  properties:
                    cephx:
                      type: object
                      properties:
                        allowedCiphers:
                          type: array
                          minItems: 1
                          maxItems: 2
                          x-kubernetes-list-type: set
                          items:
                            type: string
                            enum:
                              - aes
                              - aes256k
                          nullable: true
                        csi:
                          type: object
                          properties:
                            keepPriorKeyCountMax:
                              type: integer
                              minimum: 0
                              maximum: 10
                              nullable: true
                            keyGeneration:
                              type: integer
                              minimum: 0
                              maximum: 4294967295
                              format: int64
                              nullable: true
                            keyRotationPolicy:
                              type: string
                              enum:
                                - ''
                                - Disabled
                                - KeyGeneration
                              nullable: true
                            keyType:
                              type: string
                              enum:
                                - aes
                                - aes256k
                              nullable: true
                          nullable: true
                        daemon:
                          type: object
                          properties:
                            keyGeneration:
                              type: integer
                              minimum: 0
                              maximum: 4294967295
                              format: int64
                              nullable: true
                            keyRotationPolicy:
                              type: string
                              enum:
                                - ''
                                - Disabled
                                - KeyGeneration
                              nullable: true
                            keyType:
                              type: string
                              enum:
                                - aes
                                - aes256k
                              nullable: true
                          nullable: true
                        rbdMirrorPeer:
                          type: object
                          properties:
                            keyGeneration:
                              type: integer
                              minimum: 0
                              maximum: 4294967295
                              format: int64
                              nullable: true
                            keyRotationPolicy:
                              type: string
                              enum:
                                - ''
                                - Disabled
                                - KeyGeneration
                              nullable: true
                            keyType:
                              type: string
                              enum:
                                - aes
                                - aes256k
                              nullable: true
                          nullable: true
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
                  nullable: true
                skipUpgradeChecks:
                  type: boolean
                  nullable: true
                storage:
                  type: object
                  properties:
                    allowDeviceClassUpdate:
                      type: boolean
                      nullable: true
                    allowOsdCrushWeightUpdate:
                      type: boolean
                      nullable: true
                    backfillFullRatio:
                      type: number
                      minimum: 0
                      maximum: 1
                      nullable: true
                    config:
                      type: object
                      additionalProperties:
                        type: string
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                    deviceFilter:
                      type: string
                      nullable: true
                    devicePathFilter:
                      type: string
                      nullable: true
                    devices:
                      type: array
                      items:
                        type: object
                        properties:
                          config:
                            type: object
                            additionalProperties:
                              type: string
                            x-kubernetes-preserve-unknown-fields: true
                            nullable: true
                          fullpath:
                            type: string
                            nullable: true
                          name:
                            type: string
                            nullable: true
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                    flappingRestartIntervalHours:
                      type: integer
                      nullable: true
                    fullRatio:
                      type: number
                      minimum: 0
                      maximum: 1
                      nullable: true
                    migration:
                      type: object
                      properties:
                        confirmation:
                          type: string
                          pattern: ^((yes-really-migrate-osds)?)$
                          nullable: true
                      nullable: true
                    nearFullRatio:
                      type: number
                      minimum: 0
                      maximum: 1
                      nullable: true
                    nodes:
                      type: array
                      items:
                        type: object
                        properties:
                          config:
                            type: object
                            additionalProperties:
                              type: string
                            x-kubernetes-preserve-unknown-fields: true
                            nullable: true
                          deviceFilter:
                            type: string
                            nullable: true
                          devicePathFilter:
                            type: string
                            nullable: true
                          devices:
                            type: array
                            items:
                              type: object
                              properties:
                                config:
                                  type: object
                                  additionalProperties:
                                    type: string
                                  x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                fullpath:
                                  type: string
                                  nullable: true
                                name:
                                  type: string
                                  nullable: true
                            x-kubernetes-preserve-unknown-fields: true
                            nullable: true
                          name:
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
                            x-kubernetes-preserve-unknown-fields: true
                            nullable: true
                          useAllDevices:
                            type: boolean
                            nullable: true
                          volumeClaimTemplates:
                            type: array
                            items:
                              type: object
                              properties:
                                metadata:
                                  type: object
                                  properties:
                                    annotations:
                                      type: object
                                      additionalProperties:
                                        type: string
                                      nullable: true
                                    finalizers:
                                      type: array
                                      items:
                                        type: string
                                      nullable: true
                                    labels:
                                      type: object
                                      additionalProperties:
                                        type: string
                                      nullable: true
                                    name:
                                      type: string
                                      nullable: true
                                    namespace:
                                      type: string
                                      nullable: true
                                  nullable: true
                                spec:
                                  type: object
                                  properties:
                                    accessModes:
                                      type: array
                                      items:
                                        type: string
                                      nullable: true
                                    dataSource:
                                      type: object
                                      required:
                                        - kind
                                        - name
                                      properties:
                                        apiGroup:
                                          type: string
                                          nullable: true
                                        kind:
                                          type: string
                                        name:
                                          type: string
                                      nullable: true
                                    dataSourceRef:
                                      type: object
                                      required:
                                        - kind
                                        - name
                                      properties:
                                        apiGroup:
                                          type: string
                                          nullable: true
                                        kind:
                                          type: string
                                        name:
                                          type: string
                                        namespace:
                                          type: string
                                          nullable: true
                                      nullable: true
                                    resources:
                                      type: object
                                      properties:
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
                                    selector:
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
                                    storageClassName:
                                      type: string
                                      nullable: true
                                    volumeAttributesClassName:
                                      type: string
                                      nullable: true
                                    volumeMode:
                                      type: string
                                      nullable: true
                                    volumeName:
                                      type: string
                                      nullable: true
                                  nullable: true
                            nullable: true
                      nullable: true
                    onlyApplyOSDPlacement:
                      type: boolean
                      nullable: true
                    osdMaxUpdatesInParallel:
                      type: integer
                      minimum: 1
                      format: int32
                      nullable: true
                    scheduleAlways:
                      type: boolean
                      nullable: true
                    storageClassDeviceSets:
                      type: array
                      items:
                        type: object
                        required:
                          - name
                          - count
                          - volumeClaimTemplates
                        properties:
                          config:
                            type: object
                            additionalProperties:
                              type: string
                            x-kubernetes-preserve-unknown-fields: true
                            nullable: true
                          count:
                            type: integer
                            minimum: 1
                          encrypted:
                            type: boolean
                            nullable: true
                          name:
                            type: string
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
                          portable:
                            type: boolean
                            nullable: true
                          preparePlacement:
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
                          schedulerName:
                            type: string
                            nullable: true
                          tuneDeviceClass:
                            type: boolean
                            nullable: true
                          tuneFastDeviceClass:
                            type: boolean
                            nullable: true
                          volumeClaimTemplates:
                            type: array
                            items:
                              type: object
                              properties:
                                metadata:
                                  type: object
                                  properties:
                                    annotations:
                                      type: object
                                      additionalProperties:
                                        type: string
                                      x-kubernetes-preserve-unknown-fields: true
                                      nullable: true
                                    finalizers:
                                      type: array
                                      items:
                                        type: string
                                      nullable: true
                                    labels:
                                      type: object
                                      additionalProperties:
                                        type: string
                                      nullable: true
                                    name:
                                      type: string
                                      nullable: true
                                    namespace:
                                      type: string
                                      nullable: true
                                  nullable: true
                                spec:
                                  type: object
                                  properties:
                                    accessModes:
                                      type: array
                                      items:
                                        type: string
                                      nullable: true
                                    dataSource:
                                      type: object
                                      required:
                                        - kind
                                        - name
                                      properties:
                                        apiGroup:
                                          type: string
                                          nullable: true
                                        kind:
                                          type: string
                                        name:
                                          type: string
                                      nullable: true
                                    dataSourceRef:
                                      type: object
                                      required:
                                        - kind
                                        - name
                                      properties:
                                        apiGroup:
                                          type: string
                                          nullable: true
                                        kind:
                                          type: string
                                        name:
                                          type: string
                                        namespace:
                                          type: string
                                          nullable: true
                                      nullable: true
                                    resources:
                                      type: object
                                      properties:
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
                                    selector:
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
                                    storageClassName:
                                      type: string
                                      nullable: true
                                    volumeAttributesClassName:
                                      type: string
                                      nullable: true
                                    volumeMode:
                                      type: string
                                      nullable: true
                                    volumeName:
                                      type: string
                                      nullable: true
                                  nullable: true
                      nullable: true
                    store:
                      type: object
                      properties:
                        type:
                          type: string
                          enum:
                            - bluestore
                            - bluestore-rdr
                          nullable: true
                        updateStore:
                          type: string
                          pattern: ^((yes-really-update-store)?)$
                          nullable: true
                      nullable: true
                    useAllDevices:
                      type: boolean
                      nullable: true
                    useAllNodes:
                      type: boolean
                      nullable: true
                    volumeClaimTemplates:
                      type: array
                      items:
                        type: object
                        properties:
                          metadata:
                            type: object
                            properties:
                              annotations:
                                type: object
                                additionalProperties:
                                  type: string
                                nullable: true
                              finalizers:
                                type: array
                                items:
                                  type: string
                                nullable: true
                              labels:
                                type: object
                                additionalProperties:
                                  type: string
                                nullable: true
                              name:
                                type: string
                                nullable: true
                              namespace:
                                type: string
                                nullable: true
                            nullable: true
                          spec:
                            type: object
                            properties:
                              accessModes:
                                type: array
                                items:
                                  type: string
                                nullable: true
                              dataSource:
                                type: object
                                required:
                                  - kind
                                  - name
                                properties:
                                  apiGroup:
                                    type: string
                                    nullable: true
                                  kind:
                                    type: string
                                  name:
                                    type: string
                                nullable: true
                              dataSourceRef:
                                type: object
                                required:
                                  - kind
                                  - name
                                properties:
                                  apiGroup:
                                    type: string
                                    nullable: true
                                  kind:
                                    type: string
                                  name:
                                    type: string
                                  namespace:
                                    type: string
                                    nullable: true
                                nullable: true
                              resources:
                                type: object
                                properties:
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
                              selector:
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
                              storageClassName:
                                type: string
                                nullable: true
                              volumeAttributesClassName:
                                type: string
                                nullable: true
                              volumeMode:
                                type: string
                                nullable: true
                              volumeName:
                                type: string
                                nullable: true
                            nullable: true
                      nullable: true
                  nullable: true
                upgradeOSDRequiresHealthyPGs:
                  type: boolean
                  nullable: true
                waitTimeoutForHealthyOSDInMinutes:
                  type: integer
                  format: int64
                  nullable: true
            status:
              type: object
              properties:
                ceph:
                  type: object
                  properties:
                    capacity:
                      type: object
                      properties:
                        bytesAvailable:
                          type: integer
                          format: int64
                          nullable: true
                        bytesTotal:
                          type: integer
                          format: int64
                          nullable: true
                        bytesUsed:
                          type: integer
                          format: int64
                          nullable: true
                        lastUpdated:
                          type: string
                          nullable: true
                      nullable: true
                    details:
                      type: object
                      additionalProperties:
                        type: object
                        required:
                          - message
                          - severity
                        properties:
                          message:
                            type: string
                          severity:
                            type: string
                      nullable: true
                    fsid:
                      type: string
                      nullable: true
                    health:
                      type: string
                      nullable: true
                    lastChanged:
                      type: string
                      nullable: true
                    lastChecked:
                      type: string
                      nullable: true
                    previousHealth:
                      type: string
                      nullable: true
                    versions:
                      type: object
                      properties:
                        cephfs-mirror:
                          type: object
                          additionalProperties:
                            type: integer
                          nullable: true
                        mds:
                          type: object
                          additionalProperties:
                            type: integer
                          nullable: true
                        mgr:
                          type: object
                          additionalProperties:
                            type: integer
                          nullable: true
                        mon:
                          type: object
                          additionalProperties:
                            type: integer
                          nullable: true
                        osd:
                          type: object
                          additionalProperties:
                            type: integer
                          nullable: true
                        overall:
                          type: object
                          additionalProperties:
                            type: integer
                          nullable: true
                        rbd-mirror:
                          type: object
                          additionalProperties:
                            type: integer
                          nullable: true
                        rgw:
                          type: object
                          additionalProperties:
                            type: integer
                          nullable: true
                      nullable: true
                  x-kubernetes-preserve-unknown-fields: true
                  nullable: true
                cephx:
                  type: object
                  properties:
                    admin:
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
                    cephExporter:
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
                    crashCollector:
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
                    csi:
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
                        priorKeyCount:
                          type: integer
                          nullable: true
                      nullable: true
                    mgr:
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
                    mon:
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
                    osd:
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
                    rbdMirrorPeer:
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
                message:
                  type: string
                  nullable: true
                mgr:
                  type: object
                  properties:
                    active:
                      type: string
                      nullable: true
                    available:
                      type: boolean
                      nullable: true
                    host:
                      type: string
                      nullable: true
                    services:
                      type: object
                      additionalProperties:
                        type: string
                      nullable: true
                    standbys:
                      type: array
                      items:
                        type: string
                      nullable: true
                    unreachable:
                      type: array
                      items:
                        type: string
                      nullable: true
                  nullable: true
                mon:
                  type: object
                  properties:
                    lastChecked:
                      type: string
                      nullable: true
                    outOfQuorum:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            nullable: true
                          since:
                            type: string
                            nullable: true
                      nullable: true
                  nullable: true
                observedGeneration:
                  type: integer
                  format: int64
                  nullable: true
                phase:
                  type: string
                  nullable: true
                state:
                  type: string
                  nullable: true
                storage:
                  type: object
                  properties:
                    deprecatedOSDs:
                      type: object
                      additionalProperties:
                        type: array
                        items:
                          type: integer
                      nullable: true
                    deviceClasses:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            nullable: true
                      nullable: true
                    deviceCounts:
                      type: object
                      additionalProperties:
                        type: integer
                      nullable: true
                    devices:
                      type: array
                      items:
                        type: object
                        properties:
                          code:
                            type: string
                            nullable: true
                          device:
                            type: string
                            nullable: true
                          host:
                            type: string
                            nullable: true
                          model:
                            type: string
                            nullable: true
                          path:
                            type: string
                            nullable: true
                          reason:
                            type: string
                            nullable: true
                          size:
                            type: integer
                            format: int64
                            nullable: true
                          state:
                            type: string
                            nullable: true
                      nullable: true
                    devicesOmitted:
                      type: integer
                      nullable: true
                    osd:
                      type: object
                      properties:
                        migrationStatus:
                          type: object
                          properties:
                            pending:
                              type: integer
                              nullable: true
                          nullable: true
                        storeType:
                          type: object
                          additionalProperties:
                            type: integer
                          nullable: true
                      nullable: true
                    restartsRefusedSince:
                      type: string
                      nullable: true
                  x-kubernetes-preserve-unknown-fields: true
                  nullable: true
                version:
                  type: object
                  properties:
                    image:
                      type: string
                      nullable: true
                    version:
                      type: string
                      nullable: true
                  nullable: true
              x-kubernetes-preserve-unknown-fields: true
