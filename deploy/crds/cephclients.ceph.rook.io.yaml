# Made from the models in orchestrator by `make crds`; not edited by hand.
# yamllint disable rule:line-length
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: cephclients.ceph.rook.io
spec:
  group: ceph.rook.io
  names:
    kind: CephClient
    listKind: CephClientList
    plural: cephclients
    shortNames:
      - cephcl
    singular: cephclient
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
          description: 'A user of Ceph for an application: its rights, and a key of its own.'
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
              description: 'The user for an application.


                `name` is the user''s name in Ceph, without `client.`.

                If `name` is missing, the name of the object is used.'
              type: object
              required:
                - caps
              properties:
                caps:
                  type: object
                  additionalProperties:
                    type: string
                  x-kubernetes-preserve-unknown-fields: true
                name:
                  type: string
                  nullable: true
                removeSecret:
                  type: boolean
                  nullable: true
                secretName:
                  type: string
                  nullable: true
                security:
                  type: object
                  properties:
                    cephx:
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
            status:
              type: object
              properties:
                cephx:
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
                observedGeneration:
                  type: integer
                  format: int64
                  nullable: true
                phase:
                  type: string
                  nullable: true
              x-kubernetes-preserve-unknown-fields: true
