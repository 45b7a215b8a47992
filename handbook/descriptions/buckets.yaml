# An ObjectBucketClaim and its ObjectBucket.

kinds.buckets.spec.ClaimSpec:
  additionalConfig: >-
    Settings that may change later: `maxObjects` and `maxSize`. If the operator allows them, also `bucketMaxObjects`,
    `bucketMaxSize`, `bucketPolicy`, `bucketLifecycle`, `bucketVersioning` and `bucketDefaultRetention`. `bucketOwner`,
    `bucketPlacement`, `bucketStorageClass` and `bucketObjectLock` need that too, and cannot be taken back.
  bucketName: The exact name of the new bucket. In Kubernetes the operator fills it in.
  generateBucketName: The beginning of the new bucket's name. A UUID follows.
  objectBucketName: The OBC's ObjectBucket. The operator fills it in.
  storageClassName: The StorageClass that names the object store. It cannot change.

kinds.buckets.spec.ClaimStatus:
  conditions: The condition `Ready` tells what the OBC waits for, or why it fails.
  observedGeneration: The generation of the spec that was last applied.
  phase: "`Pending`, `Bound` or `Deleting`."

kinds.buckets.spec.ObjectBucketSpec:
  reclaimPolicy: With `Delete`, the bucket is deleted with its OBC. With `Retain` it stays. An admin may change it.
