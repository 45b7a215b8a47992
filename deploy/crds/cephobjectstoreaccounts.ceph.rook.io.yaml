# Made from the models in orchestrator by `make crds`; not edited by hand.
# yamllint disable rule:line-length
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: cephobjectstoreaccounts.ceph.rook.io
spec:
  group: ceph.rook.io
  names:
    kind: CephObjectStoreAccount
    listKind: CephObjectStoreAccountList
    plural: cephobjectstoreaccounts
    singular: cephobjectstoreaccount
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
          description: 'An account in an object store: its users own their buckets together, and its root
            user manages them with the IAM API.'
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
              description: The desired state of the CephObjectStoreAccount.
              type: object
              required:
                - store
              properties:
                accountID:
                  type: string
                  pattern: ^(RGW\d{17})$
                  minLength: 20
                  maxLength: 20
                  nullable: true
                  description: The account's id, which is `RGW` and 17 digits. Without it the account
                    gets one. It cannot change.
                name:
                  type: string
                  pattern: ^([a-zA-Z0-9 ._-]+)$
                  minLength: 1
                  maxLength: 2048
                  nullable: true
                  description: The account's name in Ceph. By default it is `metadata.name`.
                rootUser:
                  type: object
                  properties:
                    displayName:
                      type: string
                      pattern: ^([\w+=,.@-]+)$
                      minLength: 1
                      maxLength: 64
                      nullable: true
                      description: The root user's name for people and in policies. By default it is `root-NAME`.
                    skipCreate:
                      type: boolean
                      nullable: true
                      description: The account gets no root user. If it already has the one that was made
                        for it, that user is deleted.
                  nullable: true
                  description: The user who may do everything in the account.
                store:
                  type: string
                  minLength: 1
                  maxLength: 253
                  description: The name of a CephObjectStore. It cannot change.
            status:
              type: object
              properties:
                accountID:
                  type: string
                  nullable: true
                  description: The id of the account in the object store.
                observedGeneration:
                  type: integer
                  format: int64
                  nullable: true
                  description: The `metadata.generation` that this status is for.
                phase:
                  type: string
                  nullable: true
                  description: The state in one word. It is `Ready` when the spec has been applied.
                rootAccountSecretName:
                  type: string
                  nullable: true
                  description: The Secret with the keys of the account's root user.
              x-kubernetes-preserve-unknown-fields: true
              description: The state of the CephObjectStoreAccount that the operator last observed.
