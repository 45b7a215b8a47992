# Made from the models in orchestrator by `make crds`; not edited by hand.
# yamllint disable rule:line-length
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: cephbuckettopics.ceph.rook.io
spec:
  group: ceph.rook.io
  names:
    kind: CephBucketTopic
    listKind: CephBucketTopicList
    plural: cephbuckettopics
    shortNames:
      - cephbt
    singular: cephbuckettopic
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
          description: 'A place to which an object store sends events: a web server, or a broker for AMQP
            or Kafka.'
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
                - endpoint
                - objectStoreName
                - objectStoreNamespace
              properties:
                endpoint:
                  type: object
                  properties:
                    amqp:
                      type: object
                      required:
                        - uri
                        - exchange
                      properties:
                        ackLevel:
                          type: string
                          enum:
                            - none
                            - broker
                            - routable
                            - routeable
                          nullable: true
                          description: When an event counts as delivered. `routeable` means `routable`.
                            The default is broker.
                        disableVerifySSL:
                          type: boolean
                          nullable: true
                          description: Accepts any certificate of the endpoint.
                        exchange:
                          type: string
                          minLength: 1
                          description: The exchange that routes the events. It must exist.
                        uri:
                          type: string
                          minLength: 1
                          description: The endpoint's address. It may have a user and a password.
                      nullable: true
                      description: A broker for AMQP 0.9.1, such as RabbitMQ.
                    http:
                      type: object
                      required:
                        - uri
                      properties:
                        disableVerifySSL:
                          type: boolean
                          nullable: true
                          description: Accepts any certificate of the endpoint.
                        sendCloudEvents:
                          type: boolean
                          nullable: true
                          description: Adds the headers of CloudEvents.
                        uri:
                          type: string
                          minLength: 1
                          description: The endpoint's address. It may have a user and a password.
                      nullable: true
                      description: A web server that gets each event with POST.
                    kafka:
                      type: object
                      required:
                        - uri
                      properties:
                        ackLevel:
                          type: string
                          enum:
                            - none
                            - broker
                          nullable: true
                          description: When an event counts as delivered. The default is broker.
                        disableVerifySSL:
                          type: boolean
                          nullable: true
                          description: Accepts any certificate of the endpoint.
                        mechanism:
                          type: string
                          enum:
                            - PLAIN
                            - SCRAM-SHA-512
                            - SCRAM-SHA-256
                            - GSSAPI
                            - OAUTHBEARER
                          nullable: true
                          description: How the RGW logs in. The default is PLAIN.
                        passwordSecretRef:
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
                          description: The Secret and its key with the password. On hosts it is an entry
                            of `ceph_secrets`.
                        uri:
                          type: string
                          minLength: 1
                          description: The endpoint's address. It may have a user and a password.
                        useSSL:
                          type: boolean
                          nullable: true
                          description: Encrypts the connection to the broker.
                        userSecretRef:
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
                          description: The Secret and its key with the user's name. On hosts it is an
                            entry of `ceph_secrets`.
                      nullable: true
                      description: A broker for Kafka. The topic there has the name of this object.
                  description: Where the events go. It has exactly one of its sections.
                objectStoreName:
                  type: string
                  minLength: 1
                  description: The CephObjectStore whose buckets send the events. It cannot be changed.
                objectStoreNamespace:
                  type: string
                  minLength: 1
                  description: The namespace of that store. It cannot be changed.
                opaqueData:
                  type: string
                  nullable: true
                  description: A text that each event has.
                persistent:
                  type: boolean
                  nullable: true
                  description: The store queues the events, and repeats them until they arrive.
              description: The desired state of the CephBucketTopic.
            status:
              type: object
              properties:
                ARN:
                  type: string
                  nullable: true
                  description: The name with which S3 clients refer to the topic.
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
                info:
                  type: object
                  additionalProperties:
                    type: string
                  nullable: true
                  description: The first values of the fields that cannot be changed.
                observedGeneration:
                  type: integer
                  format: int64
                  nullable: true
                  description: The generation of the object when it was last ready.
                phase:
                  type: string
                  nullable: true
                  description: The state in one word, such as `Ready`.
                secrets:
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        nullable: true
                        description: The name of the Secret.
                      namespace:
                        type: string
                        nullable: true
                        description: The namespace of the Secret.
                      resourceVersion:
                        type: string
                        nullable: true
                        description: The version of the Secret that was read.
                      uid:
                        type: string
                        nullable: true
                        description: The uid of the Secret.
                  nullable: true
                  description: The Secrets that were read.
              x-kubernetes-preserve-unknown-fields: true
              description: The state of the CephBucketTopic that the operator last observed.
