# The specs of pools and their namespaces. Filesystems and object stores have pools too.

kinds.pools.spec.BlockPoolSpec:
  name: The name of one of Ceph's own pools, which `metadata.name` cannot hold.

kinds.pools.spec.PoolSpec:
  application: The application that Ceph records for the pool, such as `rbd`.
  compressionMode: When OSDs compress the pool's data. `parameters.compression_mode` wins over it.
  crushRoot: The CRUSH root whose OSDs hold the pool. A new pool gets that of the cluster by default.
  deviceClass: Uses only OSDs of this class, such as `ssd`.
  enableCrushUpdates: Lets an existing replicated pool get another CRUSH rule if the manifest asks for one. Data moves
    then.
  enableRBDStats: Collects I/O metrics for each RBD image.
  erasureCoded: Stores data as chunks with parity. Use either this or `replicated`.
  failureDomain: The CRUSH type over which replicas or chunks are spread, such as `osd`, `host` or `rack`.
  mirroring: Mirroring of RBD images to another cluster.
  parameters: Pool settings as for `ceph osd pool set`. All values are strings.
  quotas: Limits for the pool. If you remove a field, the pool gets its earlier limit back.
  replicated: Stores whole replicas of the data. Use either this or `erasureCoded`.
  statusCheck: Periodic checks of the pool.

kinds.pools.spec.Replicated:
  size: The number of replicas. With 1, losing a disk loses data.
  hybridStorage: Puts the first replica on one class of disks, and the others on another.
  replicasPerFailureDomain: How many replicas each failure domain holds.
  requireSafeReplicaSize: Refuses a `size` of 1.
  subFailureDomain: The CRUSH type over which the replicas within one failure domain are spread.
  targetSizeRatio: The pool's expected size relative to other pools, for the number of its placement groups.

kinds.pools.spec.HybridStorage:
  primaryDeviceClass: The device class for the first replica, which serves reads.
  secondaryDeviceClass: The device class for the other replicas.

kinds.pools.spec.ErasureCoded:
  codingChunks: The number of parity chunks (m). So many chunks can be lost without losing data.
  dataChunks: The number of chunks into which data is split (k).
  algorithm: Ceph's erasure code plugin.
  crushNumFailureDomains: Over how many failure domains the chunks are spread.
  crushOSDsPerFailureDomain: How many chunks one failure domain holds at most.
  stripeUnit: The amount of data in one chunk of a stripe.

kinds.pools.spec.Quotas:
  maxBytes: The limit in bytes, or 0 for none. `maxSize` wins over it.
  maxObjects: The limit for the number of RADOS objects, or 0 for none.
  maxSize: The limit as a size, such as `10Gi`, or `"0"` for none.

kinds.pools.spec.Mirroring:
  enabled: Turns mirroring on. `false` turns it off, unless images are still mirrored.
  mode: Whether all images are mirrored, or only chosen ones.
  peers: The clusters to mirror with.
  snapshotSchedules: When mirror snapshots are taken.

kinds.pools.spec.Peers:
  secretNames: The Secrets with the bootstrap tokens of the peers.

kinds.pools.spec.SnapshotSchedule:
  interval: The time between two snapshots, such as `30m`, `24h` or `7d`.
  path: The directory to take snapshots of, in a filesystem.
  startTime: When the schedule begins, in ISO 8601.

kinds.pools.spec.StatusCheck:
  mirror: The check of the mirroring status.

kinds.pools.namespace_spec.NamespaceSpec:
  blockPoolName: The CephBlockPool that holds the namespace. It cannot be changed.
  clusterID: The id by which StorageClasses name the namespace. Without it one is generated. It cannot be changed.
  mirroring: Mirroring of the namespace's images to another cluster.
  name: The name in Ceph, if it differs from `metadata.name`. It cannot be changed.

kinds.pools.namespace_spec.Mirroring:
  mode: Whether all images are mirrored, or only chosen ones.
  remoteNamespace: The namespace in the other cluster.
  snapshotSchedules: When mirror snapshots are taken.
