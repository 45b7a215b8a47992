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
                  description: Annotations for pods, by type of pod, such as `mon` or `osd`. The key `all`
                    is for every type.
                cephConfig:
                  type: object
                  additionalProperties:
                    type: object
                    additionalProperties:
                      type: string
                  nullable: true
                  description: Ceph options for the mons' configuration database, by section, such as
                    `global` or `osd.3`. If you remove an option that was set from here, it gets its earlier
                    value back.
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
                  description: Like `cephConfig`, but each value is the `name` and `key` of a Secret.
                    If both have an option, `cephConfig` wins.
                cephVersion:
                  type: object
                  properties:
                    allowUnsupported:
                      type: boolean
                      nullable: true
                      description: Allows an image with a newer release of Ceph than the orchestrator
                        supports.
                    image:
                      type: string
                      nullable: true
                      description: The container image, such as `quay.io/ceph/ceph:v20.2.5`. A newer one
                        starts an upgrade. On hosts with packages, only the version in its tag counts.
                    imagePullPolicy:
                      type: string
                      enum:
                        - IfNotPresent
                        - Always
                        - Never
                        - ''
                      nullable: true
                      description: When nodes pull the image.
                  nullable: true
                  description: The release of Ceph that the cluster runs.
                cleanupPolicy:
                  type: object
                  properties:
                    allowUninstallWithVolumes:
                      type: boolean
                      nullable: true
                      description: Lets the deletion go on although PersistentVolumes use the cluster
                        or, on hosts, pools hold data.
                    confirmation:
                      type: string
                      pattern: ^((yes-really-destroy-data)?)$
                      nullable: true
                      description: With `yes-really-destroy-data`, deleting the cluster erases its disks
                        and the data of its mons for good. Without it they stay.
                    sanitizeDisks:
                      type: object
                      properties:
                        dataSource:
                          type: string
                          enum:
                            - zero
                            - random
                          nullable: true
                          description: What the method `complete` writes to the disks. The default is
                            zero.
                        iteration:
                          type: integer
                          format: int32
                          nullable: true
                          description: How many times the method `complete` overwrites each disk. The
                            default is 1.
                        method:
                          type: string
                          enum:
                            - complete
                            - quick
                          nullable: true
                          description: The method `quick` clears labels and signatures, and `complete`
                            overwrites whole disks. The default is quick.
                      nullable: true
                      description: How a confirmed deletion erases the disks.
                    wipeDevicesFromOtherClusters:
                      type: boolean
                      nullable: true
                      description: Wipes a selected disk that holds only OSDs of another cluster, unless
                        the hosts still know that cluster.
                  nullable: true
                  description: What happens to the data when the cluster is deleted.
                continueUpgradeAfterChecksEvenIfNotHealthy:
                  type: boolean
                  nullable: true
                  description: Goes on with an upgrade of an unhealthy cluster, and restarts an OSD against
                    Ceph's advice after `waitTimeoutForHealthyOSDInMinutes`. Data can become unavailable.
                crashCollector:
                  type: object
                  properties:
                    daysToRetain:
                      type: integer
                      nullable: true
                      description: For how many days Ceph keeps crash reports. With 0, Ceph's own setting
                        counts.
                    disable:
                      type: boolean
                      nullable: true
                      description: Turns the crash collector off.
                  nullable: true
                  description: The service that reports crashes of daemons to Ceph, for `ceph crash ls`.
                csi:
                  type: object
                  properties:
                    cephfs:
                      type: object
                      properties:
                        fuseMountOptions:
                          type: string
                          nullable: true
                          description: Mount options for ceph-fuse, separated by commas.
                        kernelMountOptions:
                          type: string
                          nullable: true
                          description: Mount options for the kernel client, separated by commas.
                      nullable: true
                      description: How the drivers mount CephFS volumes.
                    readAffinity:
                      type: object
                      properties:
                        crushLocationLabels:
                          type: array
                          items:
                            type: string
                          nullable: true
                          description: The node labels that tell the drivers where a node is in the CRUSH
                            map.
                        enabled:
                          type: boolean
                          nullable: true
                          description: Lets the drivers read from the nearest replica instead of the primary
                            OSD.
                      nullable: true
                      description: Reading from OSDs that are near the client.
                    skipUserCreation:
                      type: boolean
                      nullable: true
                      description: Creates no Ceph users and Secrets for the drivers.
                  nullable: true
                  description: Settings for Ceph's CSI drivers, which give volumes to pods.
                dashboard:
                  type: object
                  properties:
                    enabled:
                      type: boolean
                      nullable: true
                      description: Turns the dashboard on, with the user `admin`.
                    port:
                      type: integer
                      minimum: 0
                      maximum: 65535
                      nullable: true
                      description: The dashboard's port. With 0 it is 8443 for HTTPS and 7000 for HTTP.
                    prometheusEndpoint:
                      type: string
                      nullable: true
                      description: The URL of the Prometheus server from which the dashboard reads metrics.
                    prometheusEndpointSSLVerify:
                      type: boolean
                      nullable: true
                      description: Verifies the certificate of the Prometheus server.
                    ssl:
                      type: boolean
                      nullable: true
                      description: Serves HTTPS. If the dashboard has no certificate, it gets a self-signed
                        one.
                    sslCertificateRef:
                      type: string
                      nullable: true
                      description: With `ssl`, the Secret that has the dashboard's certificate and its
                        key.
                    urlPrefix:
                      type: string
                      nullable: true
                      description: The path below which the dashboard is served, for use behind a reverse
                        proxy.
                  nullable: true
                  description: Ceph's web interface, which the active mgr serves.
                dataDirHostPath:
                  type: string
                  pattern: ^((?s:/\S.*)?)$
                  nullable: true
                  description: The directory on each node for the data of mons, logs and crash dumps,
                    usually `/var/lib/rook`. It cannot be changed later.
                  x-kubernetes-validations:
                    - rule: oldSelf == '' || self == oldSelf
                      message: 'cannot be changed, because the mons keep their data there: keep the present
                        path'
                disruptionManagement:
                  type: object
                  properties:
                    machineDisruptionBudgetNamespace:
                      type: string
                      nullable: true
                      description: The namespace of OpenShift's MachineDisruptionBudgets. This release
                        does not act on it.
                    manageMachineDisruptionBudgets:
                      type: boolean
                      nullable: true
                      description: Asks for OpenShift's MachineDisruptionBudgets. This release does not
                        act on it.
                    managePodBudgets:
                      type: boolean
                      nullable: true
                      description: Keeps PodDisruptionBudgets, so that a drain stops no more daemons than
                        the cluster can bear.
                    osdMaintenanceTimeout:
                      type: integer
                      format: int64
                      nullable: true
                      description: For how many minutes the flag `noout` keeps the data of a drained failure
                        domain in place. The default is 30.
                    pgHealthCheckTimeout:
                      type: integer
                      format: int64
                      nullable: true
                      description: For how many minutes after a drain unhealthy placement groups hold
                        up the next one. With 0 there is no limit.
                    pgHealthyRegex:
                      type: string
                      nullable: true
                      description: A regular expression for the states of placement groups that count
                        as healthy. Without it that is `active+clean`, also while scrubbing or trimming.
                  nullable: true
                  description: How the cluster stays available while nodes are drained.
                external:
                  type: object
                  properties:
                    enable:
                      type: boolean
                      nullable: true
                      description: Only connects to the cluster and reports its health. No daemons are
                        created.
                  x-kubernetes-preserve-unknown-fields: true
                  nullable: true
                  description: Connects to a Ceph cluster that is managed elsewhere.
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
                              description: Turns the check off, so that a mon is not replaced for being
                                out of quorum.
                            interval:
                              type: string
                              nullable: true
                              description: The time between two checks of the quorum. The default is 45s.
                            timeout:
                              type: string
                              nullable: true
                              description: How long a mon may be out of quorum before it is replaced.
                                With `"0"` it is never replaced. The default is 600s.
                          nullable: true
                          description: The check that finds and replaces mons that are out of quorum.
                        osd:
                          type: object
                          properties:
                            disabled:
                              type: boolean
                              nullable: true
                              description: Turns this check off.
                            interval:
                              type: string
                              nullable: true
                              description: The time between two checks. The default is 60s.
                            timeout:
                              type: string
                              nullable: true
                              description: A time limit for this check. This release does not act on it.
                          nullable: true
                          description: The check that notices OSDs that go down or come back.
                        status:
                          type: object
                          properties:
                            disabled:
                              type: boolean
                              nullable: true
                              description: Turns this check off.
                            interval:
                              type: string
                              nullable: true
                              description: The time between two checks. The default is 60s.
                            timeout:
                              type: string
                              nullable: true
                              description: A time limit for this check. This release does not act on it.
                          nullable: true
                          description: The check that writes Ceph's health to `status.ceph`.
                      nullable: true
                      description: The periodic checks of the orchestrator.
                    livenessProbe:
                      type: object
                      additionalProperties:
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
                      description: The liveness probes of pods, by type of daemon, such as `mon`, `mgr`
                        or `osd`.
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
                            description: Whether the warning is muted permanently, or shown.
                      nullable: true
                      description: Health warnings to mute or unmute, by their code, such as `OSD_DOWN`.
                      x-kubernetes-validations:
                        - rule: self.all(code, code.matches('^[A-Z]+(_[A-Z]+)+$'))
                          message: 'must have health check codes as keys: write them as `ceph health detail`
                            prints them, such as OSD_DOWN'
                    startupProbe:
                      type: object
                      additionalProperties:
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
                      description: The startup probes of pods, by type of daemon, such as `mon`, `mgr`
                        or `osd`.
                  nullable: true
                  description: How daemons are checked, and which health warnings are muted.
                labels:
                  type: object
                  additionalProperties:
                    type: object
                    additionalProperties:
                      type: string
                  x-kubernetes-preserve-unknown-fields: true
                  nullable: true
                  description: Labels for daemons, by type, such as `mon` or `osd`. The key `all` is for
                    every type, and `monitoring` for ServiceMonitors.
                logCollector:
                  type: object
                  properties:
                    enabled:
                      type: boolean
                      nullable: true
                      description: Rotates log files, and keeps seven old ones. In Kubernetes daemons
                        write log files only with this.
                    maxLogSize:
                      anyOf:
                        - type: integer
                        - type: string
                      pattern: ^([+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+))?)$
                      x-kubernetes-int-or-string: true
                      nullable: true
                      description: The size above which a log is rotated early. The default is 500M.
                    periodicity:
                      type: string
                      pattern: ^((hourly|daily|weekly|monthly|1h|24h|1d)?)$
                      nullable: true
                      description: How often logs are rotated, such as `hourly`, `daily`, `weekly` or
                        `monthly`. The default is daily.
                  nullable: true
                  description: Log files of daemons, and their rotation.
                mgr:
                  type: object
                  properties:
                    allowMultiplePerNode:
                      type: boolean
                      nullable: true
                      description: Allows several mgrs on one host.
                    count:
                      type: integer
                      minimum: 0
                      maximum: 5
                      nullable: true
                      description: The number of mgrs. One is active, and the others stand by to take
                        over. The default is 1.
                    hostNetwork:
                      type: boolean
                      nullable: true
                      description: Whether mgrs use the network of their node. Without it `spec.network`
                        decides.
                    modules:
                      type: array
                      items:
                        type: object
                        properties:
                          enabled:
                            type: boolean
                            nullable: true
                            description: Turns the module on. A module that is listed without this is
                              turned off.
                          name:
                            type: string
                            nullable: true
                            description: The module's name, as in `ceph mgr module ls`.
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
                                description: The mode of the module `balancer`. Some modes need `ceph
                                  osd set-require-min-compat-client` first.
                            nullable: true
                            description: Settings of the module.
                      nullable: true
                      description: Modules to turn on or off. One that leaves the list gets its earlier
                        state back.
                  nullable: true
                  description: The managers (mgrs), which run modules such as the dashboard and the balancer.
                mon:
                  type: object
                  properties:
                    allowMultiplePerNode:
                      type: boolean
                      nullable: true
                      description: Allows several mons on one host, so that losing that host can stop
                        the cluster. It cannot be used with the host network.
                    count:
                      type: integer
                      minimum: 0
                      maximum: 9
                      nullable: true
                      description: The number of mons. Three survive the loss of one, and five the loss
                        of two. If you change it, mons join or leave one at a time. The default is 3.
                    externalMonIDs:
                      type: array
                      items:
                        type: string
                      nullable: true
                      description: The ids of mons that are managed elsewhere. They are left alone, count
                        for the quorum, and are published to clients.
                    failureDomainLabel:
                      type: string
                      nullable: true
                      description: The node label whose values are the names in `zones`.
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
                          description: The ConfigMap with the settings of the floating mon. This release
                            does not act on it.
                        name:
                          type: string
                          pattern: ^([a-z])$
                          description: The id of the floating mon, which is one letter. This release does
                            not act on it.
                      nullable: true
                      description: A mon that moves between the nodes of a two-node cluster. This release
                        does not act on it.
                    stretchCluster:
                      type: object
                      properties:
                        failureDomainLabel:
                          type: string
                          nullable: true
                          description: The node label whose values are the names in `zones`.
                        subFailureDomain:
                          type: string
                          nullable: true
                          description: The CRUSH type over which replicas are spread within a zone, such
                            as `host`.
                        zones:
                          type: array
                          items:
                            type: object
                            properties:
                              arbiter:
                                type: boolean
                                nullable: true
                                description: Marks the zone that has the tiebreaker mon and no data.
                              name:
                                type: string
                                nullable: true
                                description: The zone's name, as in the label of its nodes.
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
                                description: A PersistentVolumeClaim for the data of each mon in this
                                  zone.
                          nullable: true
                          description: Exactly three zones, of which one is the arbiter.
                      nullable: true
                      description: Spreads the cluster over two sites for data, and a third for a mon
                        that breaks ties.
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
                      description: A PersistentVolumeClaim for the data of each mon, in place of `dataDirHostPath`.
                    zones:
                      type: array
                      items:
                        type: object
                        properties:
                          arbiter:
                            type: boolean
                            nullable: true
                            description: Marks the zone that has the tiebreaker mon and no data. This
                              release does not act on it.
                          name:
                            type: string
                            nullable: true
                            description: The zone's name, as in the label of its nodes.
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
                            description: A PersistentVolumeClaim for the data of each mon in this zone.
                      nullable: true
                      description: The zones over which the mons are spread. There must not be more zones
                        than mons.
                  nullable: true
                  description: The monitors (mons), which keep the cluster's maps. The cluster works only
                    while a majority of them is up.
                  x-kubernetes-validations:
                    - rule: '!has(self.zones) || size(self.zones) <= (has(self.count) && self.count >
                        0 ? self.count : 3)'
                      message: 'must not have more zones than mons: remove zones, or raise count'
                    - rule: '!has(self.stretchCluster) || (has(self.stretchCluster.zones) && size(self.stretchCluster.zones)
                        == 3)'
                      message: 'must have exactly 3 zones in stretchCluster: name two for data and one
                        for the arbiter'
                monitoring:
                  type: object
                  properties:
                    enabled:
                      type: boolean
                      nullable: true
                      description: Creates ServiceMonitors, if the Prometheus operator is installed.
                    exporter:
                      type: object
                      properties:
                        hostNetwork:
                          type: boolean
                          nullable: true
                          description: Whether exporters use the network of their node. Without it `spec.network`
                            decides.
                        perfCountersPrioLimit:
                          type: integer
                          format: int64
                          nullable: true
                          description: The lowest priority of counters that are exported. The default
                            is 5.
                        port:
                          type: integer
                          minimum: 1
                          maximum: 65535
                          nullable: true
                          description: The port at which exporters serve metrics. The default is 9926.
                        statsPeriodSeconds:
                          type: integer
                          format: int64
                          nullable: true
                          description: The seconds between two readings of the counters. The default is
                            5.
                      nullable: true
                      description: The ceph-exporter on each node, which serves the performance counters
                        of daemons.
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
                      description: The mgrs of an external cluster, each with its `ip`.
                    externalMgrPrometheusPort:
                      type: integer
                      minimum: 0
                      maximum: 65535
                      nullable: true
                      description: The port at which the mgrs of an external cluster serve metrics. The
                        default is 9283.
                    interval:
                      type: string
                      nullable: true
                      description: How often metrics are collected, such as `10s`.
                    metricsDisabled:
                      type: boolean
                      nullable: true
                      description: Turns off the mgr module `prometheus` and the exporters.
                    port:
                      type: integer
                      minimum: 0
                      maximum: 65535
                      nullable: true
                      description: The port at which mgrs serve metrics. The default is 9283.
                  nullable: true
                  description: Metrics for Prometheus.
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
                          description: The ranges for replication and recovery between OSDs, such as `198.51.100.0/24`.
                        public:
                          type: array
                          items:
                            type: string
                            pattern: ^[0-9a-fA-F:.]{2,}/[0-9]{1,3}$
                          nullable: true
                          description: The ranges in which clients reach daemons, such as `192.0.2.0/24`.
                      nullable: true
                      description: The address ranges of Ceph's public network and cluster network.
                    connections:
                      type: object
                      properties:
                        compression:
                          type: object
                          properties:
                            enabled:
                              type: boolean
                              nullable: true
                              description: Compresses the traffic between OSDs.
                          nullable: true
                          description: Compression of data on the network.
                        encryption:
                          type: object
                          properties:
                            enabled:
                              type: boolean
                              nullable: true
                              description: Encrypts connections. Clients that know only version 1 of Ceph's
                                protocol can no longer connect.
                          nullable: true
                          description: Encryption of data on the network.
                        requireMsgr2:
                          type: boolean
                          nullable: true
                          description: Allows only version 2 of Ceph's protocol, at port 3300 of the mons.
                      nullable: true
                      description: Protocol, encryption and compression of connections.
                    dualStack:
                      type: boolean
                      nullable: true
                      description: Lets daemons listen on both IPv4 and IPv6.
                    hostNetwork:
                      type: boolean
                      nullable: true
                      description: The older way to ask for the provider `host`. It cannot be combined
                        with `provider`.
                    ipFamily:
                      type: string
                      enum:
                        - IPv4
                        - IPv6
                      nullable: true
                      description: The IP version that daemons use.
                    multiClusterService:
                      type: object
                      properties:
                        clusterID:
                          type: string
                          nullable: true
                          description: The name of this Kubernetes cluster among the connected ones. This
                            release does not act on it.
                        enabled:
                          type: boolean
                          nullable: true
                          description: Asks to export the Services of mons and OSDs. This release does
                            not act on it.
                      nullable: true
                      description: Exports the Services of daemons to other Kubernetes clusters. This
                        release does not act on it.
                    provider:
                      type: string
                      enum:
                        - ''
                        - host
                        - multus
                      nullable: true
                      description: With `host`, pods use the network of their node instead of the pod
                        network. The operator refuses `multus`.
                      x-kubernetes-validations:
                        - rule: self == oldSelf || '' in [self, oldSelf]
                          message: 'cannot switch from one provider to another: remove it first, then
                            set the new one'
                    selectors:
                      type: object
                      additionalProperties:
                        type: string
                      nullable: true
                      description: The NetworkAttachmentDefinitions for Multus, below the keys `public`
                        and `cluster`. This release does not act on it.
                  x-kubernetes-preserve-unknown-fields: true
                  nullable: true
                  description: The networks that daemons use, and how they connect.
                  x-kubernetes-validations:
                    - rule: '!has(self.provider) || self.provider != ''multus'' || (has(self.selectors)
                        && size(self.selectors) > 0)'
                      message: 'needs a selector if the provider is multus: add selectors.public or selectors.cluster'
                    - rule: '!(has(self.hostNetwork) && self.hostNetwork && has(self.provider) && self.provider
                        != '''')'
                      message: 'must not have both hostNetwork and a provider: remove hostNetwork'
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
                  description: Where daemons may run, by type, such as `all`, `mon` or `osd`. Affinities,
                    tolerations and spread constraints have the same fields as in a pod.
                priorityClassNames:
                  type: object
                  additionalProperties:
                    type: string
                  x-kubernetes-preserve-unknown-fields: true
                  nullable: true
                  description: The PriorityClass of pods, by type, such as `all`, `mon` or `osd`.
                removeOSDsIfOutAndSafeToRemove:
                  type: boolean
                  nullable: true
                  description: Deletes the Deployment of an OSD that is down, out and safe to destroy.
                    Its disk is not touched.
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
                  description: Requests and limits of CPU and memory, as for a container, by type, such
                    as `mon`, `osd` or `osd-ssd`.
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
                          description: The key types that the mons must accept; on hosts, from the first
                            CephClient that needs one. A type that they already accept is never removed.
                        csi:
                          type: object
                          properties:
                            keepPriorKeyCountMax:
                              type: integer
                              minimum: 0
                              maximum: 10
                              nullable: true
                              description: How many older generations of users stay. Without this field
                                all stay. Volumes that are mounted with a removed user lose access.
                            keyGeneration:
                              type: integer
                              minimum: 0
                              maximum: 4294967295
                              format: int64
                              nullable: true
                              description: Raise this number to rotate the keys. Keys that were never
                                rotated have generation 1.
                              x-kubernetes-validations:
                                - rule: self >= oldSelf
                                  message: 'cannot be lowered: keep the present number, or raise it to
                                    rotate the keys'
                            keyRotationPolicy:
                              type: string
                              enum:
                                - ''
                                - Disabled
                                - KeyGeneration
                              nullable: true
                              description: With `KeyGeneration`, keys are rotated when `keyGeneration`
                                rises. Otherwise they stay.
                            keyType:
                              type: string
                              enum:
                                - aes
                                - aes256k
                              nullable: true
                              description: The type of new keys. Kernel clients need Linux 7.0 for `aes256k`.
                          nullable: true
                          description: The keys of the CSI drivers. A rotation creates new users, and
                            mounted volumes keep the old ones.
                          x-kubernetes-validations:
                            - rule: has(self.keyGeneration) || !has(oldSelf.keyGeneration)
                              message: 'must keep its keyGeneration: to stop rotating keys, set keyRotationPolicy
                                to Disabled'
                        daemon:
                          type: object
                          properties:
                            keyGeneration:
                              type: integer
                              minimum: 0
                              maximum: 4294967295
                              format: int64
                              nullable: true
                              description: Raise this number to rotate the keys. Keys that were never
                                rotated have generation 1.
                              x-kubernetes-validations:
                                - rule: self >= oldSelf
                                  message: 'cannot be lowered: keep the present number, or raise it to
                                    rotate the keys'
                            keyRotationPolicy:
                              type: string
                              enum:
                                - ''
                                - Disabled
                                - KeyGeneration
                              nullable: true
                              description: With `KeyGeneration`, keys are rotated when `keyGeneration`
                                rises. Otherwise they stay.
                            keyType:
                              type: string
                              enum:
                                - aes
                                - aes256k
                              nullable: true
                              description: The type of new keys. Kernel clients need Linux 7.0 for `aes256k`.
                          nullable: true
                          description: The keys of daemons and of `client.admin`. After a rotation, your
                            copies of the admin's key stop working.
                          x-kubernetes-validations:
                            - rule: has(self.keyGeneration) || !has(oldSelf.keyGeneration)
                              message: 'must keep its keyGeneration: to stop rotating keys, set keyRotationPolicy
                                to Disabled'
                        rbdMirrorPeer:
                          type: object
                          properties:
                            keyGeneration:
                              type: integer
                              minimum: 0
                              maximum: 4294967295
                              format: int64
                              nullable: true
                              description: Raise this number to rotate the keys. Keys that were never
                                rotated have generation 1.
                              x-kubernetes-validations:
                                - rule: self >= oldSelf
                                  message: 'cannot be lowered: keep the present number, or raise it to
                                    rotate the keys'
                            keyRotationPolicy:
                              type: string
                              enum:
                                - ''
                                - Disabled
                                - KeyGeneration
                              nullable: true
                              description: With `KeyGeneration`, keys are rotated when `keyGeneration`
                                rises. Otherwise they stay.
                            keyType:
                              type: string
                              enum:
                                - aes
                                - aes256k
                              nullable: true
                              description: The type of new keys. Kernel clients need Linux 7.0 for `aes256k`.
                          nullable: true
                          description: The key that peers use for RBD mirroring.
                          x-kubernetes-validations:
                            - rule: has(self.keyGeneration) || !has(oldSelf.keyGeneration)
                              message: 'must keep its keyGeneration: to stop rotating keys, set keyRotationPolicy
                                to Disabled'
                      nullable: true
                      description: The keys with which daemons and clients log in to Ceph.
                    keyRotation:
                      type: object
                      properties:
                        enabled:
                          type: boolean
                          nullable: true
                          description: Rotates encryption keys periodically.
                        schedule:
                          type: string
                          nullable: true
                          description: When to rotate encryption keys, in cron format.
                      nullable: true
                      description: Periodic rotation of the passphrases of encrypted OSDs.
                    kms:
                      type: object
                      properties:
                        connectionDetails:
                          type: object
                          additionalProperties:
                            type: string
                          x-kubernetes-preserve-unknown-fields: true
                          nullable: true
                          description: The type, address and options of the key management service.
                        tokenSecretName:
                          type: string
                          nullable: true
                          description: The Secret with the token for the key management service.
                      nullable: true
                      description: A key management service for the passphrases of encrypted OSDs.
                  nullable: true
                  description: Keys for authentication and for encrypted disks.
                skipUpgradeChecks:
                  type: boolean
                  nullable: true
                  description: Upgrades and restarts daemons without checking Ceph's health or asking
                    whether they may stop. Data can become unavailable.
                storage:
                  type: object
                  properties:
                    allowDeviceClassUpdate:
                      type: boolean
                      nullable: true
                      description: Gives existing OSDs the `deviceClass` of the manifest. Data may move.
                    allowOsdCrushWeightUpdate:
                      type: boolean
                      nullable: true
                      description: Raises the CRUSH weight of an OSD whose disk has grown. Data may move.
                    backfillFullRatio:
                      type: number
                      minimum: 0
                      maximum: 1
                      nullable: true
                      description: How full an OSD may be before no more data moves to it. Ceph begins
                        with 0.9.
                    config:
                      type: object
                      additionalProperties:
                        type: string
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: Settings of OSDs, such as `deviceClass`, `encryptedDevice` or `metadataDevice`,
                        and conditions for disks, such as `size` or `rotational`. All values are strings.
                    deviceFilter:
                      type: string
                      nullable: true
                      description: Selects disks by a regular expression for their kernel name, such as
                        `^sd[b-d]$`. It is ignored if `devices` is set.
                    devicePathFilter:
                      type: string
                      nullable: true
                      description: Selects disks by a regular expression for their path or any link to
                        it. It is ignored if `devices` or `deviceFilter` is set.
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
                            description: Settings for the OSDs of this disk. Each key wins over the same
                              key of the node and of `storage`.
                          fullpath:
                            type: string
                            nullable: true
                            description: The disk's path or link, in place of `name`.
                          name:
                            type: string
                            nullable: true
                            description: The disk's kernel name, path or link. Prefer a link in `/dev/disk/by-id`,
                              because kernel names can change at a reboot.
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: Selects disks by name. This list wins over the filters and `useAllDevices`.
                    flappingRestartIntervalHours:
                      type: integer
                      nullable: true
                      description: How many hours an OSD waits before it starts again, after it ended
                        because Ceph marked it down too often.
                    fullRatio:
                      type: number
                      minimum: 0
                      maximum: 1
                      nullable: true
                      description: How full an OSD may be before clients cannot write. Ceph begins with
                        0.95.
                    migration:
                      type: object
                      properties:
                        confirmation:
                          type: string
                          pattern: ^((yes-really-migrate-osds)?)$
                          nullable: true
                          description: The words `yes-really-migrate-osds`, as consent to rebuild OSDs.
                      nullable: true
                      description: Rebuilds the OSDs whose encryption differs from the manifest.
                    nearFullRatio:
                      type: number
                      minimum: 0
                      maximum: 1
                      nullable: true
                      description: How full an OSD may be before Ceph warns. Ceph begins with 0.85.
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
                            description: Settings of OSDs, such as `deviceClass`, `encryptedDevice` or
                              `metadataDevice`, and conditions for disks, such as `size` or `rotational`.
                              All values are strings.
                          deviceFilter:
                            type: string
                            nullable: true
                            description: Selects disks by a regular expression for their kernel name,
                              such as `^sd[b-d]$`. It is ignored if `devices` is set.
                          devicePathFilter:
                            type: string
                            nullable: true
                            description: Selects disks by a regular expression for their path or any link
                              to it. It is ignored if `devices` or `deviceFilter` is set.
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
                                  description: Settings for the OSDs of this disk. Each key wins over
                                    the same key of the node and of `storage`.
                                fullpath:
                                  type: string
                                  nullable: true
                                  description: The disk's path or link, in place of `name`.
                                name:
                                  type: string
                                  nullable: true
                                  description: The disk's kernel name, path or link. Prefer a link in
                                    `/dev/disk/by-id`, because kernel names can change at a reboot.
                            x-kubernetes-preserve-unknown-fields: true
                            nullable: true
                            description: Selects disks by name. This list wins over the filters and `useAllDevices`.
                          name:
                            type: string
                            nullable: true
                            description: The node's label `kubernetes.io/hostname`, or the host's name
                              in the inventory.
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
                            description: Requests and limits for the OSDs of this host. They win over
                              `spec.resources`.
                          useAllDevices:
                            type: boolean
                            nullable: true
                            description: Selects all blank disks, unless `devices` or a filter is set.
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
                            description: PersistentVolumeClaims to use as disks. This release does not
                              act on it.
                      nullable: true
                      description: The hosts that get OSDs, unless `useAllNodes` is set. Each takes from
                        `storage` the fields that it does not have itself.
                    onlyApplyOSDPlacement:
                      type: boolean
                      nullable: true
                      description: Ignores `placement.all` for OSDs.
                    osdMaxUpdatesInParallel:
                      type: integer
                      minimum: 1
                      format: int32
                      nullable: true
                      description: How many OSDs restart at the same time at most, if Ceph allows them
                        to stop together. The default is 20.
                    scheduleAlways:
                      type: boolean
                      nullable: true
                      description: Creates OSDs on cordoned nodes too.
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
                            description: Settings for the OSDs of the set. This release does not act on
                              it.
                          count:
                            type: integer
                            minimum: 1
                            description: The number of OSDs in the set.
                          encrypted:
                            type: boolean
                            nullable: true
                            description: Encrypts the volumes of new OSDs of the set.
                          name:
                            type: string
                            description: The name of the set.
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
                            description: Where the OSDs of the set may run.
                          portable:
                            type: boolean
                            nullable: true
                            description: Whether an OSD may move to another node with its volume.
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
                            description: Where the Jobs that prepare the OSDs may run.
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
                            description: Requests and limits for the OSDs of the set.
                          schedulerName:
                            type: string
                            nullable: true
                            description: The scheduler for the pods of the set.
                          tuneDeviceClass:
                            type: boolean
                            nullable: true
                            description: Asks to tune the OSDs for slow volumes.
                          tuneFastDeviceClass:
                            type: boolean
                            nullable: true
                            description: Asks to tune the OSDs for fast volumes.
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
                            description: The PVCs of each OSD, named `data`, `metadata` or `wal`.
                      nullable: true
                      description: Groups of OSDs on PersistentVolumeClaims.
                    store:
                      type: object
                      properties:
                        type:
                          type: string
                          enum:
                            - bluestore
                            - bluestore-rdr
                          nullable: true
                          description: The backend for new OSDs. Ceph's own releases have only `bluestore`.
                            The default is bluestore.
                        updateStore:
                          type: string
                          pattern: ^((yes-really-update-store)?)$
                          nullable: true
                          description: The words `yes-really-update-store`, as consent to rebuild the
                            OSDs that have another backend.
                      nullable: true
                      description: The storage backend of OSDs.
                    useAllDevices:
                      type: boolean
                      nullable: true
                      description: Selects all blank disks, unless `devices` or a filter is set.
                    useAllNodes:
                      type: boolean
                      nullable: true
                      description: Looks for disks on every host that the placement allows, and ignores
                        `nodes`.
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
                      description: PersistentVolumeClaims to use as disks. This release does not act on
                        it.
                  nullable: true
                  description: Which hosts and disks get OSDs. Only blank disks are used, and an OSD stays
                    if its disk is no longer selected.
                upgradeOSDRequiresHealthyPGs:
                  type: boolean
                  nullable: true
                  description: Restarts OSDs only while all placement groups are healthy.
                waitTimeoutForHealthyOSDInMinutes:
                  type: integer
                  format: int64
                  nullable: true
                  description: How long Ceph may refuse to let an OSD stop before it restarts anyway.
                    It counts only with `continueUpgradeAfterChecksEvenIfNotHealthy`. The default is 10.
              description: The desired state of the CephCluster.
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
                          description: The free bytes.
                        bytesTotal:
                          type: integer
                          format: int64
                          nullable: true
                          description: The size of all OSDs in bytes.
                        bytesUsed:
                          type: integer
                          format: int64
                          nullable: true
                          description: The used bytes, with all replicas.
                        lastUpdated:
                          type: string
                          nullable: true
                          description: When these numbers were read.
                      nullable: true
                      description: The raw capacity of all OSDs, before replication.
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
                            description: Ceph's summary of the problem.
                          severity:
                            type: string
                            description: How serious the problem is, such as HEALTH_WARN.
                      nullable: true
                      description: The failing health checks that are not muted, by their code.
                    fsid:
                      type: string
                      nullable: true
                      description: Ceph's id of the cluster.
                    health:
                      type: string
                      nullable: true
                      description: HEALTH_OK, HEALTH_WARN or HEALTH_ERR. It is HEALTH_ERR too if Ceph
                        does not answer.
                    lastChanged:
                      type: string
                      nullable: true
                      description: When the health last changed.
                    lastChecked:
                      type: string
                      nullable: true
                      description: When Ceph was last asked.
                    previousHealth:
                      type: string
                      nullable: true
                      description: The health before its last change.
                    versions:
                      type: object
                      properties:
                        cephfs-mirror:
                          type: object
                          additionalProperties:
                            type: integer
                          nullable: true
                          description: The number of CephFS mirror daemons, by version.
                        mds:
                          type: object
                          additionalProperties:
                            type: integer
                          nullable: true
                          description: The number of MDS, by version.
                        mgr:
                          type: object
                          additionalProperties:
                            type: integer
                          nullable: true
                          description: The number of mgrs, by version.
                        mon:
                          type: object
                          additionalProperties:
                            type: integer
                          nullable: true
                          description: The number of mons, by version.
                        osd:
                          type: object
                          additionalProperties:
                            type: integer
                          nullable: true
                          description: The number of OSDs, by version.
                        overall:
                          type: object
                          additionalProperties:
                            type: integer
                          nullable: true
                          description: The number of all daemons, by version.
                        rbd-mirror:
                          type: object
                          additionalProperties:
                            type: integer
                          nullable: true
                          description: The number of RBD mirror daemons, by version.
                        rgw:
                          type: object
                          additionalProperties:
                            type: integer
                          nullable: true
                          description: The number of RGWs, by version.
                      nullable: true
                      description: How many daemons run each version of Ceph.
                  x-kubernetes-preserve-unknown-fields: true
                  nullable: true
                  description: Health, capacity and versions, as Ceph reports them.
                cephx:
                  type: object
                  properties:
                    admin:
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
                      description: The key of `client.admin`.
                    cephExporter:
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
                      description: The key of the exporters.
                    crashCollector:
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
                      description: The key of the crash collectors.
                    csi:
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
                        priorKeyCount:
                          type: integer
                          nullable: true
                          description: How many older generations still exist.
                      nullable: true
                      description: The keys of the CSI drivers.
                    mgr:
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
                      description: The keys of the mgrs.
                    mon:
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
                      description: The key of the mons.
                    osd:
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
                      description: The keys of the OSDs.
                    rbdMirrorPeer:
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
                      description: The key of mirror peers, which this release does not rotate.
                  nullable: true
                  description: How far keys have been rotated.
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
                  description: Aspects of the state, such as `Ready`, each with its reason.
                message:
                  type: string
                  nullable: true
                  description: What is being done, or what prevents it.
                mgr:
                  type: object
                  properties:
                    active:
                      type: string
                      nullable: true
                      description: The id of the active mgr.
                    available:
                      type: boolean
                      nullable: true
                      description: Whether a mgr is active. If not, the other fields keep their last values.
                    host:
                      type: string
                      nullable: true
                      description: The host of the active mgr.
                    services:
                      type: object
                      additionalProperties:
                        type: string
                      nullable: true
                      description: The URLs that the active mgr serves, by module.
                    standbys:
                      type: array
                      items:
                        type: string
                      nullable: true
                      description: The ids of the standby mgrs.
                    unreachable:
                      type: array
                      items:
                        type: string
                      nullable: true
                      description: The mgrs whose hosts are unreachable.
                  nullable: true
                  description: The mgrs, and the URLs that they serve.
                mon:
                  type: object
                  properties:
                    lastChecked:
                      type: string
                      nullable: true
                      description: When the quorum was last checked.
                    outOfQuorum:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            nullable: true
                            description: The id of the mon.
                          since:
                            type: string
                            nullable: true
                            description: When the mon was first seen out of quorum.
                      nullable: true
                      description: Each mon that is out of quorum, and since when.
                  nullable: true
                  description: Mons that are out of quorum.
                nfs:
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        nullable: true
                        description: The id of the server, such as shares.a.
                      serving:
                        type: boolean
                        nullable: true
                        description: Whether it runs and answers.
                  nullable: true
                  description: The NFS servers, which Ceph does not count among its daemons.
                observedGeneration:
                  type: integer
                  format: int64
                  nullable: true
                  description: The last `metadata.generation` that was fully applied.
                orchestratorVersion:
                  type: string
                  nullable: true
                  description: The version of the orchestrator that has written the phase and the condition
                    `UpToDate`.
                overview:
                  type: object
                  properties:
                    applied:
                      type: array
                      items:
                        type: object
                        properties:
                          at:
                            type: string
                            nullable: true
                            description: When the objects were applied.
                          by:
                            type: string
                            nullable: true
                            description: The user and the workstation that applied them.
                          count:
                            type: integer
                            nullable: true
                            description: How many objects those were.
                          objects:
                            type: array
                            items:
                              type: string
                            nullable: true
                            description: The first of them, each with the number of its version.
                      nullable: true
                      description: On hosts, who has last applied which objects. The newest come first.
                    certificates:
                      type: array
                      items:
                        type: object
                        properties:
                          expires:
                            type: string
                            nullable: true
                            description: When it ends.
                          secret:
                            type: string
                            nullable: true
                            description: The name of its Secret.
                      nullable: true
                      description: The certificates that RGWs and the dashboard serve.
                    daemons:
                      type: array
                      items:
                        type: object
                        properties:
                          down:
                            type: array
                            items:
                              type: string
                            nullable: true
                            description: The ids of up to 50 daemons that exist and do not serve.
                          lastChecked:
                            type: string
                            nullable: true
                            description: When the daemons were counted.
                          running:
                            type: integer
                            nullable: true
                            description: How many are in quorum, are up, or answer their clients.
                          type:
                            type: string
                            nullable: true
                            description: The type of daemon, such as `mon` or `rgw`.
                          wanted:
                            type: integer
                            nullable: true
                            description: How many the manifests ask for.
                      nullable: true
                      description: One count for each type of daemon. Without a quorum, the last counts
                        stay.
                    lastBackup:
                      type: string
                      nullable: true
                      description: When `orchestrator backup` last saved the cluster.
                    move:
                      type: string
                      nullable: true
                      description: How far a throttled backfill is.
                    operations:
                      type: array
                      items:
                        type: object
                        properties:
                          cancel:
                            type: string
                            nullable: true
                            description: The command that stops it or takes it back. Empty if there is
                              none.
                          kind:
                            type: string
                            nullable: true
                            description: What it does, such as `drain`, `maintenance` or `key rotation`.
                          owner:
                            type: string
                            nullable: true
                            description: The command or the file that has asked for it.
                          progress:
                            type: string
                            nullable: true
                            description: How far it is, in words.
                          resume:
                            type: string
                            nullable: true
                            description: The command that goes on with it. Empty if nothing is left to
                              do.
                          subject:
                            type: string
                            nullable: true
                            description: The hosts or daemons that it concerns.
                      nullable: true
                      description: All work that is open and outlasts a run.
                    recoveryBytesPerSecond:
                      type: integer
                      format: int64
                      nullable: true
                      description: How fast Ceph has recovered lately. Plans take their times from it.
                    requests:
                      type: array
                      items:
                        type: object
                        properties:
                          goal:
                            type: string
                            nullable: true
                            description: What was asked for, such as `drain`, `replace` or `maintenance`.
                          host:
                            type: string
                            nullable: true
                            description: The host, or the host of the OSD.
                          osd:
                            type: integer
                            nullable: true
                            description: The id of the OSD. A request for a whole host has none.
                      nullable: true
                      description: The open requests to take OSDs or hosts out of service.
                    silentHosts:
                      type: array
                      items:
                        type: string
                      nullable: true
                      description: The hosts that were unreachable when facts were last gathered.
                    survives:
                      type: object
                      properties:
                        countsOn:
                          type: array
                          items:
                            type: string
                          nullable: true
                          description: The hosts in maintenance that are still on, if `level` would not
                            hold without them.
                        level:
                          type: string
                          nullable: true
                          description: The widest type of which any one may fail, such as `host`.
                        noQuorum:
                          type: array
                          items:
                            type: string
                          nullable: true
                          description: The types of which one can take the quorum with it.
                        unknown:
                          type: string
                          nullable: true
                          description: What would have to be known to promise more.
                        warning:
                          type: string
                          nullable: true
                          description: What the pools promise by their rules, and clients do not get today.
                      nullable: true
                      description: Which single loss clients are sure to survive.
                    waitingPlans:
                      type: array
                      items:
                        type: object
                        properties:
                          id:
                            type: string
                            nullable: true
                            description: The id to give to `orchestrator approve`.
                          message:
                            type: string
                            nullable: true
                            description: What the plan does, and how to approve it.
                      nullable: true
                      description: The plans of the CephCluster that wait for approval.
                  nullable: true
                  description: Which daemons serve, which hosts are unreachable, and which requests are
                    open.
                phase:
                  type: string
                  nullable: true
                  description: The state in one word. It is `Ready` when the spec has been applied.
                refusedImage:
                  type: object
                  properties:
                    image:
                      type: string
                      nullable: true
                      description: The image that the spec names.
                    message:
                      type: string
                      nullable: true
                      description: Why it is not used, and what to do.
                  nullable: true
                  description: The image of the spec, if the operator does not use it, and why.
                replication:
                  type: array
                  items:
                    type: object
                    properties:
                      health:
                        type: string
                        nullable: true
                        description: One of `OK`, `Syncing`, `Unknown` and `Stuck`.
                      kind:
                        type: string
                        nullable: true
                        description: The kind of the object that asks for the replication.
                      lastCopy:
                        type: string
                        nullable: true
                        description: The copy has all that was written before this time.
                      message:
                        type: string
                        nullable: true
                        description: Why it has this health, and what to do.
                      name:
                        type: string
                        nullable: true
                        description: The name of that object.
                      subject:
                        type: string
                        nullable: true
                        description: What is copied, such as `pool vms`.
                  nullable: true
                  description: The pools, directories and zones that are copied to or from other sites.
                state:
                  type: string
                  nullable: true
                  description: An older form of `phase`, such as `Creating`, `Created` or `Error`.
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
                      description: OSDs with an outdated layout. Only Rook writes this.
                    deviceClasses:
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            nullable: true
                            description: The name of the class, such as `ssd`.
                      nullable: true
                      description: The device classes that OSDs have.
                    deviceCounts:
                      type: object
                      additionalProperties:
                        type: integer
                      nullable: true
                      description: The number of disks in each state.
                    devices:
                      type: array
                      items:
                        type: object
                        properties:
                          code:
                            type: string
                            nullable: true
                            description: The reason as a code.
                          device:
                            type: string
                            nullable: true
                            description: The disk's name.
                          host:
                            type: string
                            nullable: true
                            description: The host that has the disk.
                          model:
                            type: string
                            nullable: true
                            description: The disk's model.
                          path:
                            type: string
                            nullable: true
                            description: The disk's path.
                          reason:
                            type: string
                            nullable: true
                            description: Why the disk is used or not.
                          size:
                            type: integer
                            format: int64
                            nullable: true
                            description: The disk's size in bytes.
                          state:
                            type: string
                            nullable: true
                            description: Whether the disk holds an OSD, is selected for one, or is skipped.
                      nullable: true
                      description: Whether each disk is used, and why. It lists at most 32 for a host
                        and 500 in all.
                    devicesOmitted:
                      type: integer
                      nullable: true
                      description: How many disks `devices` leaves out.
                    osd:
                      type: object
                      properties:
                        migrationStatus:
                          type: object
                          properties:
                            pending:
                              type: integer
                              nullable: true
                              description: How many OSDs are still to be recreated.
                          nullable: true
                          description: How many OSDs `storage.migration` has still to rebuild.
                        storeType:
                          type: object
                          additionalProperties:
                            type: integer
                          nullable: true
                          description: The number of OSDs, by storage backend.
                      nullable: true
                      description: A summary of the OSDs.
                    restartsRefusedSince:
                      type: string
                      nullable: true
                      description: Since when Ceph has refused to let OSDs stop that need a restart.
                  x-kubernetes-preserve-unknown-fields: true
                  nullable: true
                  description: The disks and OSDs.
                version:
                  type: object
                  properties:
                    image:
                      type: string
                      nullable: true
                      description: The image that the spec names.
                    version:
                      type: string
                      nullable: true
                      description: The version that the mons run.
                  nullable: true
                  description: The version of Ceph.
              x-kubernetes-preserve-unknown-fields: true
              description: The state of the CephCluster that the operator last observed.
