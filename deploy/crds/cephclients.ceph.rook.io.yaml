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
          description: 'A user of Ceph for an application: its caps, and a key of its own.'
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
              description: The desired state of the CephClient.
              type: object
              required:
                - caps
              properties:
                caps:
                  type: object
                  additionalProperties:
                    type: string
                  x-kubernetes-preserve-unknown-fields: true
                  description: The user's permissions, by type of daemon, such as `profile rbd` for `mon`.
                name:
                  type: string
                  nullable: true
                  description: The user's name without `client.`, if it differs from `metadata.name`.
                removeSecret:
                  type: boolean
                  nullable: true
                  description: Keeps no Secret with the user's key.
                secretName:
                  type: string
                  nullable: true
                  description: The Secret for the user's key, in place of `rook-ceph-client-NAME`. It
                    cannot be changed.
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
                          description: Raise this number to rotate the keys. Keys that were never rotated
                            have generation 1.
                        keyRotationPolicy:
                          type: string
                          enum:
                            - ''
                            - Disabled
                            - KeyGeneration
                          nullable: true
                          description: With `KeyGeneration`, keys are rotated when `keyGeneration` rises.
                            Otherwise they stay.
                        keyType:
                          type: string
                          enum:
                            - aes
                            - aes256k
                          nullable: true
                          description: The type of new keys. Kernel clients need Linux 7.0 for `aes256k`.
                      nullable: true
                      description: Type and rotation of the key. After a rotation the old key ends at
                        once.
                  nullable: true
                  description: Settings for the user's key.
            status:
              type: object
              properties:
                cephx:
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
                  description: Details such as the name of the user's Secret.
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
              description: The state of the CephClient that the operator last observed.
