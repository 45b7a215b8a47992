# Made from the models in orchestrator by `make crds`; not edited by hand.
# yamllint disable rule:line-length
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: objectbuckets.objectbucket.io
spec:
  group: objectbucket.io
  names:
    kind: ObjectBucket
    listKind: ObjectBucketList
    plural: objectbuckets
    shortNames:
      - ob
      - obs
    singular: objectbucket
  scope: Cluster
  versions:
    - name: v1alpha1
      served: true
      storage: true
      subresources:
        status: {}
      additionalPrinterColumns:
        - name: StorageClass
          type: string
          jsonPath: .spec.storageClassName
        - name: ClaimNamespace
          type: string
          jsonPath: .spec.claimRef.namespace
        - name: ClaimName
          type: string
          jsonPath: .spec.claimRef.name
        - name: ReclaimPolicy
          type: string
          jsonPath: .spec.reclaimPolicy
        - name: Phase
          type: string
          jsonPath: .status.phase
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
      schema:
        openAPIV3Schema:
          description: Tells which bucket and which user an ObjectBucketClaim has. The operator writes
            it.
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
                additionalState:
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
                  nullable: true
                claimRef:
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
                  nullable: true
                endpoint:
                  type: object
                  properties:
                    additionalConfig:
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                    bucketHost:
                      type: string
                      nullable: true
                    bucketName:
                      type: string
                      nullable: true
                    bucketPort:
                      type: integer
                      format: int32
                      nullable: true
                    region:
                      type: string
                      nullable: true
                    subRegion:
                      type: string
                      nullable: true
                  nullable: true
                reclaimPolicy:
                  type: string
                  nullable: true
                  description: With `Delete`, the bucket is deleted with its OBC. With `Retain` it stays.
                    An admin may change it.
                storageClassName:
                  type: string
                  nullable: true
              x-kubernetes-preserve-unknown-fields: true
              description: The desired state of the ObjectBucket.
            status:
              type: object
              x-kubernetes-preserve-unknown-fields: true
              description: The state of the ObjectBucket that the operator last observed.
