# Spec and status of a CephBucketTopic and of a CephBucketNotification.

kinds.notifications.topic_spec.TopicSpec:
  endpoint: Where the events go. It has exactly one of its sections.
  objectStoreName: The CephObjectStore whose buckets send the events. It cannot be changed.
  objectStoreNamespace: The namespace of that store. It cannot be changed.
  opaqueData: A text that each event has.
  persistent: The store queues the events, and repeats them until they arrive.

kinds.notifications.topic_spec.Endpoint:
  amqp: A broker for AMQP 0.9.1, such as RabbitMQ.
  http: A web server that gets each event with POST.
  kafka: A broker for Kafka. The topic there has the name of this object.

kinds.notifications.topic_spec.Target:
  disableVerifySSL: Accepts any certificate of the endpoint.
  uri: The endpoint's address. It may have a user and a password.

kinds.notifications.topic_spec.Http:
  sendCloudEvents: Adds the headers of CloudEvents.

kinds.notifications.topic_spec.Amqp:
  ackLevel: When an event counts as delivered. `routeable` means `routable`.
  exchange: The exchange that routes the events. It must exist.

kinds.notifications.topic_spec.Kafka:
  ackLevel: When an event counts as delivered.
  mechanism: How the RGW logs in.
  passwordSecretRef: The Secret and its key with the password. On hosts it is an entry of `ceph_secrets`.
  useSSL: Encrypts the connection to the broker.
  userSecretRef: The Secret and its key with the user's name. On hosts it is an entry of `ceph_secrets`.

kinds.notifications.topic_spec.TopicStatus:
  ARN: The name with which S3 clients refer to the topic.
  conditions: &conditions The condition `Ready` says what the object waits for, or why it failed.
  info: The first values of the fields that cannot be changed.
  observedGeneration: &generation The generation of the object when it was last ready.
  phase: &phase The state in one word, such as `Ready`.
  secrets: The Secrets that were read.

kinds.notifications.spec.NotificationSpec:
  events: The types of events. Without any, all created and all removed objects count.
  filter: Only objects that match all of these rules cause an event.
  topic: The CephBucketTopic in the same namespace.

kinds.notifications.spec.Filter:
  keyFilters: Rules for the object's key.
  metadataFilters: Metadata that the object must have. The names begin with `x-amz-meta-`.
  tagFilters: Tags that the object must have.

kinds.notifications.spec.KeyFilter:
  name: Which part of the key is compared.
  value: The text, or a regular expression for the whole key.

kinds.notifications.spec.NamedFilter:
  name: The name of the metadata or of the tag.
  value: The value that it must have.

kinds.notifications.spec.NotificationStatus:
  conditions: *conditions
  observedGeneration: *generation
  phase: *phase
