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
              description: The desired state of the CephFilesystem.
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
                        description: The application that Ceph records for the pool, such as `rbd`. This
                          release does not act on it.
                      compressionMode:
                        type: string
                        enum:
                          - none
                          - passive
                          - aggressive
                          - force
                          - ''
                        nullable: true
                        description: When OSDs compress the pool's data. `parameters.compression_mode`
                          wins over it.
                      crushRoot:
                        type: string
                        nullable: true
                        description: The CRUSH root whose OSDs hold the pool. A new pool gets that of
                          the cluster by default.
                      deviceClass:
                        type: string
                        nullable: true
                        description: Uses only OSDs of this class, such as `ssd`.
                      enableCrushUpdates:
                        type: boolean
                        nullable: true
                        description: Lets an existing replicated pool get another CRUSH rule if the manifest
                          asks for one. Data moves then.
                      enableRBDStats:
                        type: boolean
                        nullable: true
                        description: Collects I/O metrics for each RBD image. This release does not act
                          on it.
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
                            description: Ceph's erasure code plugin.
                          codingChunks:
                            type: integer
                            minimum: 0
                            description: The number of parity chunks (m). So many chunks can be lost without
                              losing data.
                          crushNumFailureDomains:
                            type: integer
                            minimum: 1
                            format: int32
                            nullable: true
                            description: Over how many failure domains the chunks are spread.
                          crushOSDsPerFailureDomain:
                            type: integer
                            minimum: 1
                            format: int32
                            nullable: true
                            description: How many chunks one failure domain holds at most.
                          dataChunks:
                            type: integer
                            minimum: 0
                            description: The number of chunks into which data is split (k).
                          stripeUnit:
                            enum:
                              - 4Ki
                              - 16Ki
                              - 64Ki
                              - 256Ki
                              - 1Mi
                            x-kubernetes-int-or-string: true
                            nullable: true
                            description: The amount of data in one chunk of a stripe.
                        nullable: true
                        description: Stores data as chunks with parity. Use either this or `replicated`.
                      failureDomain:
                        type: string
                        nullable: true
                        description: The CRUSH type over which replicas or chunks are spread, such as
                          `osd`, `host` or `rack`. The default is host.
                      mirroring:
                        type: object
                        properties:
                          enabled:
                            type: boolean
                            nullable: true
                            description: Turns mirroring on. `false` turns it off, unless images are still
                              mirrored. This release does not act on it.
                          mode:
                            type: string
                            enum:
                              - pool
                              - image
                              - init-only
                            nullable: true
                            description: Whether all images are mirrored, or only chosen ones. This release
                              does not act on it.
                          peers:
                            type: object
                            properties:
                              secretNames:
                                type: array
                                items:
                                  type: string
                                nullable: true
                                description: The Secrets with the bootstrap tokens of the peers. This
                                  release does not act on it.
                            nullable: true
                            description: The clusters to mirror with. This release does not act on it.
                          snapshotSchedules:
                            type: array
                            items:
                              type: object
                              properties:
                                interval:
                                  type: string
                                  nullable: true
                                  description: The time between two snapshots, such as `30m`, `24h` or
                                    `7d`. This release does not act on it.
                                path:
                                  type: string
                                  nullable: true
                                  description: The directory to take snapshots of, in a filesystem. This
                                    release does not act on it.
                                startTime:
                                  type: string
                                  nullable: true
                                  description: When the schedule begins, in ISO 8601. This release does
                                    not act on it.
                            nullable: true
                            description: When mirror snapshots are taken. This release does not act on
                              it.
                        nullable: true
                        description: Mirroring of RBD images to another cluster. This release does not
                          act on it.
                      name:
                        type: string
                        nullable: true
                        description: The pool's name. In Ceph it follows the filesystem's name and a dash,
                          unless `preservePoolNames` is set.
                      parameters:
                        type: object
                        additionalProperties:
                          type: string
                        nullable: true
                        description: Pool settings as for `ceph osd pool set`. All values are strings.
                      quotas:
                        type: object
                        properties:
                          maxBytes:
                            type: integer
                            format: int64
                            nullable: true
                            description: The limit in bytes, or 0 for none. `maxSize` wins over it.
                          maxObjects:
                            type: integer
                            format: int64
                            nullable: true
                            description: The limit for the number of RADOS objects, or 0 for none.
                          maxSize:
                            type: string
                            pattern: ^([0-9]+(\.[0-9]*)?([KMGTPE]i|[kMGTPE])?)$
                            nullable: true
                            description: The limit as a size, such as `10Gi`, or `"0"` for none.
                        nullable: true
                        description: Limits for the pool. If you remove a field, the pool gets its earlier
                          limit back.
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
                                description: The device class for the first replica, which serves reads.
                              secondaryDeviceClass:
                                type: string
                                minLength: 1
                                description: The device class for the other replicas.
                            nullable: true
                            description: Puts the first replica on one class of disks, and the others
                              on another.
                          replicasPerFailureDomain:
                            type: integer
                            minimum: 1
                            nullable: true
                            description: How many replicas each failure domain holds.
                          requireSafeReplicaSize:
                            type: boolean
                            nullable: true
                            description: Refuses a `size` of 1.
                          size:
                            type: integer
                            minimum: 0
                            description: The number of replicas. With 1, losing a disk loses data.
                          subFailureDomain:
                            type: string
                            nullable: true
                            description: The CRUSH type over which the replicas within one failure domain
                              are spread. The default is host.
                          targetSizeRatio:
                            type: number
                            minimum: 0
                            nullable: true
                            description: The pool's expected size relative to other pools, for the number
                              of its placement groups.
                        nullable: true
                        description: Stores whole replicas of the data. Use either this or `erasureCoded`.
                      statusCheck:
                        type: object
                        properties:
                          mirror:
                            type: object
                            properties:
                              disabled:
                                type: boolean
                                nullable: true
                                description: Turns this check off. This release does not act on it.
                              interval:
                                type: string
                                nullable: true
                                description: The time between two checks. This release does not act on
                                  it.
                              timeout:
                                type: string
                                nullable: true
                                description: A time limit for this check. This release does not act on
                                  it.
                            nullable: true
                            description: The check of the mirroring status. This release does not act
                              on it.
                        nullable: true
                        description: Periodic checks of the pool. This release does not act on it.
                  nullable: true
                  description: The pools for the contents of files. Without any, the filesystem must exist
                    already, and only its MDS are managed.
                metadataPool:
                  type: object
                  properties:
                    application:
                      type: string
                      nullable: true
                      description: The application that Ceph records for the pool, such as `rbd`. This
                        release does not act on it.
                    compressionMode:
                      type: string
                      enum:
                        - none
                        - passive
                        - aggressive
                        - force
                        - ''
                      nullable: true
                      description: When OSDs compress the pool's data. `parameters.compression_mode` wins
                        over it.
                    crushRoot:
                      type: string
                      nullable: true
                      description: The CRUSH root whose OSDs hold the pool. A new pool gets that of the
                        cluster by default.
                    deviceClass:
                      type: string
                      nullable: true
                      description: Uses only OSDs of this class, such as `ssd`.
                    enableCrushUpdates:
                      type: boolean
                      nullable: true
                      description: Lets an existing replicated pool get another CRUSH rule if the manifest
                        asks for one. Data moves then.
                    enableRBDStats:
                      type: boolean
                      nullable: true
                      description: Collects I/O metrics for each RBD image. This release does not act
                        on it.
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
                          description: Ceph's erasure code plugin.
                        codingChunks:
                          type: integer
                          minimum: 0
                          description: The number of parity chunks (m). So many chunks can be lost without
                            losing data.
                        crushNumFailureDomains:
                          type: integer
                          minimum: 1
                          format: int32
                          nullable: true
                          description: Over how many failure domains the chunks are spread.
                        crushOSDsPerFailureDomain:
                          type: integer
                          minimum: 1
                          format: int32
                          nullable: true
                          description: How many chunks one failure domain holds at most.
                        dataChunks:
                          type: integer
                          minimum: 0
                          description: The number of chunks into which data is split (k).
                        stripeUnit:
                          enum:
                            - 4Ki
                            - 16Ki
                            - 64Ki
                            - 256Ki
                            - 1Mi
                          x-kubernetes-int-or-string: true
                          nullable: true
                          description: The amount of data in one chunk of a stripe.
                      nullable: true
                      description: Stores data as chunks with parity. Use either this or `replicated`.
                    failureDomain:
                      type: string
                      nullable: true
                      description: The CRUSH type over which replicas or chunks are spread, such as `osd`,
                        `host` or `rack`. The default is host.
                    mirroring:
                      type: object
                      properties:
                        enabled:
                          type: boolean
                          nullable: true
                          description: Turns mirroring on. `false` turns it off, unless images are still
                            mirrored. This release does not act on it.
                        mode:
                          type: string
                          enum:
                            - pool
                            - image
                            - init-only
                          nullable: true
                          description: Whether all images are mirrored, or only chosen ones. This release
                            does not act on it.
                        peers:
                          type: object
                          properties:
                            secretNames:
                              type: array
                              items:
                                type: string
                              nullable: true
                              description: The Secrets with the bootstrap tokens of the peers. This release
                                does not act on it.
                          nullable: true
                          description: The clusters to mirror with. This release does not act on it.
                        snapshotSchedules:
                          type: array
                          items:
                            type: object
                            properties:
                              interval:
                                type: string
                                nullable: true
                                description: The time between two snapshots, such as `30m`, `24h` or `7d`.
                                  This release does not act on it.
                              path:
                                type: string
                                nullable: true
                                description: The directory to take snapshots of, in a filesystem. This
                                  release does not act on it.
                              startTime:
                                type: string
                                nullable: true
                                description: When the schedule begins, in ISO 8601. This release does
                                  not act on it.
                          nullable: true
                          description: When mirror snapshots are taken. This release does not act on it.
                      nullable: true
                      description: Mirroring of RBD images to another cluster. This release does not act
                        on it.
                    name:
                      type: string
                      nullable: true
                      description: The pool's name. In Ceph it follows the filesystem's name and a dash,
                        unless `preservePoolNames` is set.
                    parameters:
                      type: object
                      additionalProperties:
                        type: string
                      nullable: true
                      description: Pool settings as for `ceph osd pool set`. All values are strings.
                    quotas:
                      type: object
                      properties:
                        maxBytes:
                          type: integer
                          format: int64
                          nullable: true
                          description: The limit in bytes, or 0 for none. `maxSize` wins over it.
                        maxObjects:
                          type: integer
                          format: int64
                          nullable: true
                          description: The limit for the number of RADOS objects, or 0 for none.
                        maxSize:
                          type: string
                          pattern: ^([0-9]+(\.[0-9]*)?([KMGTPE]i|[kMGTPE])?)$
                          nullable: true
                          description: The limit as a size, such as `10Gi`, or `"0"` for none.
                      nullable: true
                      description: Limits for the pool. If you remove a field, the pool gets its earlier
                        limit back.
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
                              description: The device class for the first replica, which serves reads.
                            secondaryDeviceClass:
                              type: string
                              minLength: 1
                              description: The device class for the other replicas.
                          nullable: true
                          description: Puts the first replica on one class of disks, and the others on
                            another.
                        replicasPerFailureDomain:
                          type: integer
                          minimum: 1
                          nullable: true
                          description: How many replicas each failure domain holds.
                        requireSafeReplicaSize:
                          type: boolean
                          nullable: true
                          description: Refuses a `size` of 1.
                        size:
                          type: integer
                          minimum: 0
                          description: The number of replicas. With 1, losing a disk loses data.
                        subFailureDomain:
                          type: string
                          nullable: true
                          description: The CRUSH type over which the replicas within one failure domain
                            are spread. The default is host.
                        targetSizeRatio:
                          type: number
                          minimum: 0
                          nullable: true
                          description: The pool's expected size relative to other pools, for the number
                            of its placement groups.
                      nullable: true
                      description: Stores whole replicas of the data. Use either this or `erasureCoded`.
                    statusCheck:
                      type: object
                      properties:
                        mirror:
                          type: object
                          properties:
                            disabled:
                              type: boolean
                              nullable: true
                              description: Turns this check off. This release does not act on it.
                            interval:
                              type: string
                              nullable: true
                              description: The time between two checks. This release does not act on it.
                            timeout:
                              type: string
                              nullable: true
                              description: A time limit for this check. This release does not act on it.
                          nullable: true
                          description: The check of the mirroring status. This release does not act on
                            it.
                      nullable: true
                      description: Periodic checks of the pool. This release does not act on it.
                  description: The replicated pool for directories and other metadata.
                metadataServer:
                  type: object
                  required:
                    - activeCount
                  properties:
                    activeCount:
                      type: integer
                      minimum: 1
                      maximum: 50
                      description: How many MDS serve the filesystem at the same time.
                    activeStandby:
                      type: boolean
                      nullable: true
                      description: Gives each active MDS a standby that follows its journal, to take over
                        quickly.
                    annotations:
                      type: object
                      additionalProperties:
                        type: string
                      nullable: true
                      description: Annotations for the pods.
                    cacheMemoryLimitFactor:
                      type: number
                      minimum: 0
                      maximum: 1
                      nullable: true
                      description: The share of the memory limit that is for the cache. Without it that
                        is half.
                    cacheMemoryRequestFactor:
                      type: number
                      minimum: 0
                      maximum: 1
                      nullable: true
                      description: The share of the memory request that is for the cache, if there is
                        no limit.
                    labels:
                      type: object
                      additionalProperties:
                        type: string
                      nullable: true
                      description: Labels for the pods.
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
                      description: The liveness probe of the pods.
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
                      description: Where the MDS may run. Affinities, tolerations and spread constraints
                        have the same fields as in a pod.
                    priorityClassName:
                      type: string
                      nullable: true
                      description: The PriorityClass of the pods.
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
                      description: Requests and limits of CPU and memory for each MDS.
                    startupProbe:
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
                      description: The startup probe of the pods.
                  description: The metadata servers (MDS) of the filesystem.
                mirroring:
                  type: object
                  properties:
                    enabled:
                      type: boolean
                      nullable: true
                      description: Turns mirroring on. The annotation `ceph-orchestrator/mirrored-directories`
                        says which directories are copied.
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
                      description: The clusters to mirror to.
                    snapshotRetention:
                      type: array
                      items:
                        type: object
                        properties:
                          duration:
                            type: string
                            nullable: true
                            description: How long the snapshots are kept.
                          path:
                            type: string
                            nullable: true
                            description: The directory whose snapshots are meant.
                      nullable: true
                      description: How long scheduled snapshots are kept.
                    snapshotSchedules:
                      type: array
                      items:
                        type: object
                        properties:
                          interval:
                            type: string
                            nullable: true
                            description: The time between two snapshots, such as `1h`, `7d`, `1w` or `1M`.
                          path:
                            type: string
                            nullable: true
                            description: The directory to take snapshots of, in a filesystem.
                          startTime:
                            type: string
                            nullable: true
                            description: When the schedule begins, in ISO 8601.
                      nullable: true
                      description: When snapshots are taken.
                  nullable: true
                  description: Mirroring of snapshots to another cluster.
                preserveFilesystemOnDelete:
                  type: boolean
                  nullable: true
                  description: Keeps the filesystem and its files when this object is deleted. Only the
                    MDS go.
                preservePoolNames:
                  type: boolean
                  nullable: true
                  description: Uses the `name` of each pool as it is, without the filesystem's name in
                    front.
                preservePoolsOnDelete:
                  type: boolean
                  nullable: true
                  description: Has the same effect as `preserveFilesystemOnDelete`.
                statusCheck:
                  type: object
                  properties:
                    mirror:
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
                      description: The check of the mirroring status.
                  nullable: true
                  description: Periodic checks of the filesystem.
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
                info:
                  type: object
                  additionalProperties:
                    type: string
                  nullable: true
                  description: Names and other details for those who use this object.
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
                  description: The health of mirroring. Only Rook writes this.
                observedGeneration:
                  type: integer
                  format: int64
                  nullable: true
                  description: The `metadata.generation` that this status is for.
                phase:
                  type: string
                  nullable: true
                  description: The state in one word. It is `Ready` when the spec has been applied.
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
                  description: The schedules of snapshots. Only Rook writes this.
              x-kubernetes-preserve-unknown-fields: true
              description: The state of the CephFilesystem that the operator last observed.
