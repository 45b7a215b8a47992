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
              description: 'A pool. `name` is only for Ceph''s own pools: Kubernetes refuses a name such
                as `.mgr`.'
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
                  enum:
                    - .rgw.root
                    - .nfs
                    - .mgr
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
                observedGeneration:
                  type: integer
                  format: int64
                  nullable: true
                phase:
                  type: string
                  nullable: true
                poolID:
                  type: integer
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
              x-kubernetes-preserve-unknown-fields: true
