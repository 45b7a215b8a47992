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
              description: A RADOS namespace in a pool. Its name in Ceph is `name`, or by default `metadata.name`.
              type: object
              required:
                - blockPoolName
              properties:
                blockPoolName:
                  type: string
                  minLength: 1
                clusterID:
                  type: string
                  pattern: ^([a-zA-Z0-9_-]{1,36})$
                  nullable: true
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
                    remoteNamespace:
                      type: string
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
