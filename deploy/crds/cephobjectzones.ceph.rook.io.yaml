# Made from the models in orchestrator by `make crds`; not edited by hand.
# yamllint disable rule:line-length
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: cephobjectzones.ceph.rook.io
spec:
  group: ceph.rook.io
  names:
    kind: CephObjectZone
    listKind: CephObjectZoneList
    plural: cephobjectzones
    shortNames:
      - cephoz
    singular: cephobjectzone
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
          description: 'This cluster''s copy of the objects of a zone group: its pools, and the addresses
            at which other zones reach it.'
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
              description: The desired state of the CephObjectZone.
              type: object
              required:
                - zoneGroup
              properties:
                customEndpoints:
                  type: array
                  items:
                    type: string
                  nullable: true
                  description: The URLs at which other zones reach this one. Without them, these are the
                    addresses of its RGWs on hosts, and the names of their Services in Kubernetes.
                dataPool:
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
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: Periodic checks of the pool. This release does not act on it.
                  nullable: true
                  description: The pool for the contents of objects. Without this section it must exist
                    already.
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
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: Periodic checks of the pool. This release does not act on it.
                  nullable: true
                  description: The settings of the pools for bucket indexes, users and logs. Without this
                    section they must exist already.
                preservePoolsOnDelete:
                  type: boolean
                  nullable: true
                  description: Keeps the pools when this object is deleted. The default is true.
                sharedPools:
                  type: object
                  properties:
                    dataPoolName:
                      type: string
                      nullable: true
                      description: The shared pool for the contents of objects.
                    metadataPoolName:
                      type: string
                      nullable: true
                      description: The shared pool for metadata.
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
                            description: A replicated pool for the records of multipart uploads.
                          dataPoolName:
                            type: string
                            minLength: 1
                            description: The pool for the storage class STANDARD.
                          default:
                            type: boolean
                            nullable: true
                            description: Marks the target for buckets that name none.
                          metadataPoolName:
                            type: string
                            minLength: 1
                            description: The pool for bucket indexes.
                          name:
                            type: string
                            pattern: ^([a-zA-Z0-9._/-]+)$
                            minLength: 1
                            description: The name of the placement target.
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
                                  description: The pool for objects of this storage class.
                                name:
                                  type: string
                                  pattern: ^([a-zA-Z0-9._/-]+)$
                                  minLength: 1
                                  description: The name of the S3 storage class.
                            nullable: true
                            description: More S3 storage classes of this target.
                      nullable: true
                      description: The placement targets from which a new bucket can choose.
                    preserveRadosNamespaceDataOnDelete:
                      type: boolean
                      nullable: true
                      description: Asks to keep the store's data in the shared pools after its deletion.
                        This release does not act on it.
                  nullable: true
                  description: Existing pools that several zones share.
                zoneGroup:
                  type: string
                  description: The name of a CephObjectZoneGroup. It cannot change.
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
                  description: Aspects of the state, such as `Ready`, each with its reason.
                observedGeneration:
                  type: integer
                  format: int64
                  nullable: true
                  description: The `metadata.generation` that this status is for.
                phase:
                  type: string
                  nullable: true
                  description: The state in one word. It is `Ready` when the spec has been applied.
              x-kubernetes-preserve-unknown-fields: true
              description: The state of the CephObjectZone that the operator last observed.
