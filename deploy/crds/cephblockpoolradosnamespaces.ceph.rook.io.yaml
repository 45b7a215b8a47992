# Made from the models in orchestrator by `make crds`; not edited by hand.
# yamllint disable rule:line-length
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: cephblockpoolradosnamespaces.ceph.rook.io
spec:
  group: ceph.rook.io
  names:
    kind: CephBlockPoolRadosNamespace
    listKind: CephBlockPoolRadosNamespaceList
    plural: cephblockpoolradosnamespaces
    shortNames:
      - cephbprns
      - cephrns
    singular: cephblockpoolradosnamespace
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
        - name: BlockPool
          type: string
          jsonPath: .spec.blockPoolName
          description: The name of the CephBlockPool
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
      schema:
        openAPIV3Schema:
          description: A part of a pool that separates the images of one tenant from those of others.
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
              description: The desired state of the CephBlockPoolRadosNamespace.
              type: object
              required:
                - blockPoolName
              properties:
                blockPoolName:
                  type: string
                  minLength: 1
                  description: The CephBlockPool that holds the namespace. It cannot be changed.
                clusterID:
                  type: string
                  pattern: ^([a-zA-Z0-9_-]{1,36})$
                  nullable: true
                  description: The id by which StorageClasses name the namespace. Without it one is generated.
                    It cannot be changed.
                mirroring:
                  type: object
                  properties:
                    mode:
                      type: string
                      enum:
                        - ''
                        - pool
                        - image
                      nullable: true
                      description: Whether all images are mirrored, or only chosen ones.
                    remoteNamespace:
                      type: string
                      nullable: true
                      description: The namespace in the other cluster.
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
                  description: Mirroring of the namespace's images to another cluster.
                name:
                  type: string
                  nullable: true
                  description: The name in Ceph, if it differs from `metadata.name`. It cannot be changed.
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
                info:
                  type: object
                  additionalProperties:
                    type: string
                  nullable: true
                  description: Details such as the `clusterID` for StorageClasses.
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
              description: The state of the CephBlockPoolRadosNamespace that the operator last observed.
