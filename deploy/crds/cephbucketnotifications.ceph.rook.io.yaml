# Made from the models in orchestrator by `make crds`; not edited by hand.
# yamllint disable rule:line-length
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: cephbucketnotifications.ceph.rook.io
spec:
  group: ceph.rook.io
  names:
    kind: CephBucketNotification
    listKind: CephBucketNotificationList
    plural: cephbucketnotifications
    shortNames:
      - cephbn
    singular: cephbucketnotification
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
          description: Says which events of buckets go to a topic. An ObjectBucketClaim joins with a label.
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
              required:
                - topic
              properties:
                events:
                  type: array
                  items:
                    type: string
                    enum:
                      - s3:ObjectCreated:*
                      - s3:ObjectCreated:Put
                      - s3:ObjectCreated:Post
                      - s3:ObjectCreated:Copy
                      - s3:ObjectCreated:CompleteMultipartUpload
                      - s3:ObjectRemoved:*
                      - s3:ObjectRemoved:Delete
                      - s3:ObjectRemoved:DeleteMarkerCreated
                      - s3:ObjectLifecycle:Expiration:Current
                      - s3:ObjectLifecycle:Expiration:NonCurrent
                      - s3:ObjectLifecycle:Expiration:DeleteMarker
                      - s3:ObjectLifecycle:Expiration:AbortMultipartUpload
                      - s3:ObjectLifecycle:Transition:Current
                      - s3:ObjectLifecycle:Transition:NonCurrent
                      - s3:LifecycleExpiration:*
                      - s3:LifecycleExpiration:Delete
                      - s3:LifecycleExpiration:DeleteMarkerCreated
                      - s3:LifecycleTransition
                      - s3:ObjectSynced:*
                      - s3:ObjectSynced:Create
                      - s3:ObjectSynced:Delete
                      - s3:ObjectSynced:DeletionMarkerCreated
                      - s3:Replication:*
                      - s3:Replication:Create
                      - s3:Replication:Delete
                      - s3:Replication:DeletionMarkerCreated
                      - s3:ObjectRestore:*
                      - s3:ObjectRestore:Post
                      - s3:ObjectRestore:Completed
                      - s3:ObjectRestore:Delete
                  nullable: true
                  description: The types of events. Without any, all created and all removed objects count.
                filter:
                  type: object
                  properties:
                    keyFilters:
                      type: array
                      items:
                        type: object
                        required:
                          - name
                          - value
                        properties:
                          name:
                            type: string
                            enum:
                              - prefix
                              - suffix
                              - regex
                            description: Which part of the key is compared.
                          value:
                            type: string
                            description: The text, or a regular expression for the whole key.
                      nullable: true
                      description: Rules for the object's key.
                    metadataFilters:
                      type: array
                      items:
                        type: object
                        required:
                          - name
                          - value
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: The name of the metadata or of the tag.
                          value:
                            type: string
                            description: The value that it must have.
                      nullable: true
                      description: Metadata that the object must have. The names begin with `x-amz-meta-`.
                    tagFilters:
                      type: array
                      items:
                        type: object
                        required:
                          - name
                          - value
                        properties:
                          name:
                            type: string
                            minLength: 1
                            description: The name of the metadata or of the tag.
                          value:
                            type: string
                            description: The value that it must have.
                      nullable: true
                      description: Tags that the object must have.
                  nullable: true
                  description: Only objects that match all of these rules cause an event.
                topic:
                  type: string
                  minLength: 1
                  description: The CephBucketTopic in the same namespace.
              description: The desired state of the CephBucketNotification.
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
                  description: The condition `Ready` says what the object waits for, or why it failed.
                observedGeneration:
                  type: integer
                  format: int64
                  nullable: true
                  description: The generation of the object when it was last ready.
                phase:
                  type: string
                  nullable: true
                  description: The state in one word, such as `Ready`.
              x-kubernetes-preserve-unknown-fields: true
              description: The state of the CephBucketNotification that the operator last observed.
