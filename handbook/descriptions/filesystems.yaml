# The specs of filesystems and their subvolume groups.

kinds.filesystems.spec.FilesystemSpec:
  metadataPool: The replicated pool for directories and other metadata.
  metadataServer: The metadata servers (MDS) of the filesystem.
  dataPools: The pools for the contents of files. Without any, the filesystem must exist already, and only its MDS are
    managed.
  mirroring: Mirroring of snapshots to another cluster.
  preserveFilesystemOnDelete: Keeps the filesystem and its files when this object is deleted. Only the MDS go.
  preservePoolNames: Uses the `name` of each pool as it is, without the filesystem's name in front.
  preservePoolsOnDelete: Has the same effect as `preserveFilesystemOnDelete`.
  statusCheck: Periodic checks of the filesystem.

kinds.filesystems.spec.NamedPool:
  name: The pool's name. In Ceph it follows the filesystem's name and a dash, unless `preservePoolNames` is set.

kinds.filesystems.spec.MetadataServer:
  activeCount: How many MDS serve the filesystem at the same time.
  activeStandby: Gives each active MDS a standby that follows its journal, to take over quickly.
  annotations: Annotations for the pods.
  cacheMemoryLimitFactor: The share of the memory limit that is for the cache. Without it that is half.
  cacheMemoryRequestFactor: The share of the memory request that is for the cache, if there is no limit.
  labels: Labels for the pods.
  livenessProbe: The liveness probe of the pods.
  placement: Where the MDS may run. Affinities, tolerations and spread constraints have the same fields as in a pod.
  priorityClassName: The PriorityClass of the pods.
  resources: Requests and limits of CPU and memory for each MDS.
  startupProbe: The startup probe of the pods.

kinds.filesystems.spec.DirectorySchedule:
  interval: The time between two snapshots, such as `1h`, `7d`, `1w` or `1M`.

kinds.filesystems.spec.FilesystemMirroring:
  enabled: Turns mirroring on. The annotation `ceph-orchestrator/mirrored-directories` says which directories
    are copied.
  peers: The clusters to mirror to.
  snapshotRetention: How long scheduled snapshots are kept.
  snapshotSchedules: When snapshots are taken.

kinds.filesystems.spec.Retention:
  duration: How long the snapshots are kept.
  path: The directory whose snapshots are meant.

kinds.filesystems.group_spec.GroupSpec:
  filesystemName: The CephFilesystem that holds the group. It cannot be changed.
  clusterID: The id by which StorageClasses name the group. Without it one is generated. It cannot be changed.
  csiMetadataRadosNamespace: The RADOS namespace for the CSI driver's own records. It cannot be changed.
  dataPoolName: The data pool for the group's files, by its name in Ceph.
  name: The name in Ceph, if it differs from `metadata.name`. It cannot be changed.
  pinning: How the group is spread over the active MDS. Set at most one field. Without any it is distributed.
  quota: The limit for all subvolumes of the group together, such as `20Gi`.

kinds.filesystems.group_spec.Pinning:
  distributed: With 1, the subvolumes are spread over all active MDS.
  export: The rank of the MDS that serves the whole group, or -1 for no fixed rank.
  random: The probability that a directory is pinned to a random rank.
