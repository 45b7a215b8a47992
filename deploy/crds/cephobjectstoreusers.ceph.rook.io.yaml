# Made from the models in orchestrator by `make crds`; not edited by hand.
# yamllint disable rule:line-length
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: cephobjectstoreusers.ceph.rook.io
spec:
  group: ceph.rook.io
  names:
    kind: CephObjectStoreUser
    listKind: CephObjectStoreUserList
    plural: cephobjectstoreusers
    shortNames:
      - rcou
      - objectuser
      - cephosu
    singular: cephobjectstoreuser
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
          description: 'A user of an object store: what the user may do, and how much the user may store.'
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
                accountRef:
                  type: object
                  required:
                    - name
                  properties:
                    name:
                      type: string
                      pattern: ^([a-zA-Z0-9 ._-]+)$
                      minLength: 1
                      maxLength: 2048
                  nullable: true
                capabilities:
                  type: object
                  properties:
                    accounts:
                      type: string
                      enum:
                        - '*'
                        - read
                        - write
                        - read, write
                      nullable: true
                    amz-cache:
                      type: string
                      enum:
                        - '*'
                        - read
                        - write
                        - read, write
                      nullable: true
                    bilog:
                      type: string
                      enum:
                        - '*'
                        - read
                        - write
                        - read, write
                      nullable: true
                    bucket:
                      type: string
                      enum:
                        - '*'
                        - read
                        - write
                        - read, write
                      nullable: true
                    buckets:
                      type: string
                      enum:
                        - '*'
                        - read
                        - write
                        - read, write
                      nullable: true
                    datalog:
                      type: string
                      enum:
                        - '*'
                        - read
                        - write
                        - read, write
                      nullable: true
                    info:
                      type: string
                      enum:
                        - '*'
                        - read
                        - write
                        - read, write
                      nullable: true
                    mdlog:
                      type: string
                      enum:
                        - '*'
                        - read
                        - write
                        - read, write
                      nullable: true
                    metadata:
                      type: string
                      enum:
                        - '*'
                        - read
                        - write
                        - read, write
                      nullable: true
                    oidc-provider:
                      type: string
                      enum:
                        - '*'
                        - read
                        - write
                        - read, write
                      nullable: true
                    ratelimit:
                      type: string
                      enum:
                        - '*'
                        - read
                        - write
                        - read, write
                      nullable: true
                    roles:
                      type: string
                      enum:
                        - '*'
                        - read
                        - write
                        - read, write
                      nullable: true
                    usage:
                      type: string
                      enum:
                        - '*'
                        - read
                        - write
                        - read, write
                      nullable: true
                    user:
                      type: string
                      enum:
                        - '*'
                        - read
                        - write
                        - read, write
                      nullable: true
                    user-policy:
                      type: string
                      enum:
                        - '*'
                        - read
                        - write
                        - read, write
                      nullable: true
                    userInfoWithoutKeys:
                      type: string
                      enum:
                        - '*'
                        - read
                        - write
                        - read, write
                      nullable: true
                    users:
                      type: string
                      enum:
                        - '*'
                        - read
                        - write
                        - read, write
                      nullable: true
                    zone:
                      type: string
                      enum:
                        - '*'
                        - read
                        - write
                        - read, write
                      nullable: true
                  nullable: true
                clusterNamespace:
                  type: string
                  nullable: true
                displayName:
                  type: string
                  nullable: true
                keys:
                  type: array
                  items:
                    type: object
                    properties:
                      accessKeyRef:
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
                      secretKeyRef:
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
                  nullable: true
                opMask:
                  type: array
                  maxItems: 3
                  x-kubernetes-list-type: set
                  items:
                    type: string
                    enum:
                      - read
                      - write
                      - delete
                  nullable: true
                quotas:
                  type: object
                  properties:
                    maxBuckets:
                      type: integer
                      nullable: true
                    maxObjects:
                      type: integer
                      format: int64
                      nullable: true
                    maxSize:
                      pattern: ^([+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([KMGTPE]i|[numkMGTPE]|[eE][+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+))?)$
                      x-kubernetes-int-or-string: true
                      nullable: true
                  nullable: true
                store:
                  type: string
                  nullable: true
            status:
              type: object
              properties:
                info:
                  type: object
                  additionalProperties:
                    type: string
                  nullable: true
                keys:
                  type: array
                  items:
                    type: object
                    properties:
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
                observedGeneration:
                  type: integer
                  format: int64
                  nullable: true
                phase:
                  type: string
                  nullable: true
              x-kubernetes-preserve-unknown-fields: true
