# Made from the models in orchestrator by `make crds`; not edited by hand.
# yamllint disable rule:line-length
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: objectbucketclaims.objectbucket.io
spec:
  group: objectbucket.io
  names:
    kind: ObjectBucketClaim
    listKind: ObjectBucketClaimList
    plural: objectbucketclaims
    shortNames:
      - obc
      - obcs
    singular: objectbucketclaim
  scope: Namespaced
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
        - name: Phase
          type: string
          jsonPath: .status.phase
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
      schema:
        openAPIV3Schema:
          description: Asks for a bucket in an object store, and for the keys that reach it.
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
                additionalConfig:
                  type: object
                  x-kubernetes-preserve-unknown-fields: true
                  nullable: true
                  description: 'Settings that may change later: `maxObjects` and `maxSize`. If the operator
                    allows them, also `bucketMaxObjects`, `bucketMaxSize`, `bucketPolicy`, `bucketLifecycle`,
                    `bucketVersioning` and `bucketDefaultRetention`. `bucketOwner`, `bucketPlacement`,
                    `bucketStorageClass` and `bucketObjectLock` need that too, and cannot be taken back.'
                bucketName:
                  type: string
                  nullable: true
                  description: The exact name of the new bucket. In Kubernetes the operator fills it in.
                generateBucketName:
                  type: string
                  nullable: true
                  description: The beginning of the new bucket's name. A UUID follows.
                objectBucketName:
                  type: string
                  nullable: true
                  description: The OBC's ObjectBucket. The operator fills it in.
                storageClassName:
                  type: string
                  nullable: true
                  description: The StorageClass that names the object store. It cannot change.
              description: The desired state of the ObjectBucketClaim.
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
                  description: The condition `Ready` tells what the OBC waits for, or why it fails.
                observedGeneration:
                  type: integer
                  format: int64
                  nullable: true
                  description: The generation of the spec that was last applied.
                phase:
                  type: string
                  nullable: true
                  description: '`Pending`, `Bound` or `Deleting`.'
              x-kubernetes-preserve-unknown-fields: true
              description: The state of the ObjectBucketClaim that the operator last observed.
