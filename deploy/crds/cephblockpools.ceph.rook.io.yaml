# Made from the models in orchestrator by `make crds`; not edited by hand.
# yamllint disable rule:line-length
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: cephblockpools.ceph.rook.io
spec:
  group: ceph.rook.io
  names:
    kind: CephBlockPool
    listKind: CephBlockPoolList
    plural: cephblockpools
    shortNames:
      - cephbp
    singular: cephblockpool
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
        - name: Type
          type: string
          jsonPath: .status.info.type
        - name: FailureDomain
          type: string
          jsonPath: .status.info.failureDomain
        - name: Replication
          type: integer
          jsonPath: .spec.replicated.size
          priority: 1
        - name: EC-CodingChunks
          type: integer
          jsonPath: .spec.erasureCoded.codingChunks
          priority: 1
        - name: EC-DataChunks
          type: integer
          jsonPath: .spec.erasureCoded.dataChunks
          priority: 1
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
      schema:
        openAPIV3Schema:
          description: 'A pool of the cluster, for images of block devices: how its data is kept safe,
            and on which disks.'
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
              description: The desired state of the CephBlockPool.
              type: object
              properties:
                application:
                  type: string
                  nullable: true
                  description: The application that Ceph records for the pool, such as `rbd`.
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
                  description: The CRUSH root whose OSDs hold the pool. A new pool gets that of the cluster
                    by default.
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
                  description: Collects I/O metrics for each RBD image.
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
                      description: Turns mirroring on. `false` turns it off, unless images are still mirrored.
                    mode:
                      type: string
                      enum:
                        - pool
                        - image
                        - init-only
                      nullable: true
                      description: Whether all images are mirrored, or only chosen ones.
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
                      description: The clusters to mirror with.
                    snapshotSchedules:
                      type: array
                      items:
                        type: object
                        properties:
                          interval:
                            type: string
                            nullable: true
                            description: The time between two snapshots, such as `30m`, `24h` or `7d`.
                          path:
                            type: string
                            nullable: true
                            description: The directory to take snapshots of, in a filesystem.
                          startTime:
                            type: string
                            nullable: true
                            description: When the schedule begins, in ISO 8601.
                      nullable: true
                      description: When mirror snapshots are taken.
                  nullable: true
                  description: Mirroring of RBD images to another cluster.
                name:
                  type: string
                  enum:
                    - .rgw.root
                    - .nfs
                    - .mgr
                    - .nvmeof
                  nullable: true
                  description: The name of one of Ceph's own pools, which `metadata.name` cannot hold.
                parameters:
                  type: object
                  additionalProperties:
                    type: string
                  x-kubernetes-preserve-unknown-fields: true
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
                  description: Limits for the pool. If you remove a field, the pool gets its earlier limit
                    back.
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
                      description: Puts the first replica on one class of disks, and the others on another.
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
                      description: The CRUSH type over which the replicas within one failure domain are
                        spread. The default is host.
                    targetSizeRatio:
                      type: number
                      minimum: 0
                      nullable: true
                      description: The pool's expected size relative to other pools, for the number of
                        its placement groups.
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
                  x-kubernetes-preserve-unknown-fields: true
                  nullable: true
                  description: Periodic checks of the pool.
            status:
              type: object
              properties:
                cephx:
                  type: object
                  properties:
                    peerToken:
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
                info:
                  type: object
                  additionalProperties:
                    type: string
                  nullable: true
                  description: Names and other details for those who use this object.
                mirroringInfo:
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
                    mode:
                      type: string
                      nullable: true
                    peers:
                      type: array
                      items:
                        type: object
                        properties:
                          client_name:
                            type: string
                            nullable: true
                          direction:
                            type: string
                            nullable: true
                          mirror_uuid:
                            type: string
                            nullable: true
                          site_name:
                            type: string
                            nullable: true
                          uuid:
                            type: string
                            nullable: true
                      nullable: true
                    site_name:
                      type: string
                      nullable: true
                  nullable: true
                  description: The mode and peers of mirroring. Only Rook writes this.
                mirroringStatus:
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
                    summary:
                      type: object
                      properties:
                        daemon_health:
                          type: string
                          nullable: true
                        group_health:
                          type: string
                          nullable: true
                        group_states:
                          type: object
                          properties:
                            error:
                              type: integer
                              nullable: true
                            replaying:
                              type: integer
                              nullable: true
                            starting_replay:
                              type: integer
                              nullable: true
                            stopped:
                              type: integer
                              nullable: true
                            stopping_replay:
                              type: integer
                              nullable: true
                            syncing:
                              type: integer
                              nullable: true
                            unknown:
                              type: integer
                              nullable: true
                          nullable: true
                        health:
                          type: string
                          nullable: true
                        image_health:
                          type: string
                          nullable: true
                        image_states:
                          type: object
                          properties:
                            error:
                              type: integer
                              nullable: true
                            replaying:
                              type: integer
                              nullable: true
                            starting_replay:
                              type: integer
                              nullable: true
                            stopped:
                              type: integer
                              nullable: true
                            stopping_replay:
                              type: integer
                              nullable: true
                            syncing:
                              type: integer
                              nullable: true
                            unknown:
                              type: integer
                              nullable: true
                          nullable: true
                        states:
                          type: object
                          properties:
                            error:
                              type: integer
                              nullable: true
                            replaying:
                              type: integer
                              nullable: true
                            starting_replay:
                              type: integer
                              nullable: true
                            stopped:
                              type: integer
                              nullable: true
                            stopping_replay:
                              type: integer
                              nullable: true
                            syncing:
                              type: integer
                              nullable: true
                            unknown:
                              type: integer
                              nullable: true
                          nullable: true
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
                poolID:
                  type: integer
                  nullable: true
                  description: Ceph's number of the pool.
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
                          image:
                            type: string
                            nullable: true
                          items:
                            type: array
                            items:
                              type: object
                              properties:
                                interval:
                                  type: string
                                  nullable: true
                                start_time:
                                  type: string
                                  nullable: true
                            nullable: true
                          namespace:
                            type: string
                            nullable: true
                          pool:
                            type: string
                            nullable: true
                      nullable: true
                  nullable: true
                  description: The schedules of snapshots. Only Rook writes this.
              x-kubernetes-preserve-unknown-fields: true
              description: The state of the CephBlockPool that the operator last observed.
