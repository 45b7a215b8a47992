---
# The NFS clusters to prepare, as the module ceph_nfs takes them.
nfs_clusters: []

# Whether to create the pool .nfs if it is missing, and to turn on the mgr module nfs.
nfs_create_pool: false
nfs_enable_module: false

# Exports to write or remove, as the module ceph_nfs_export takes them.
nfs_exports: []

# The servers of this host: `id`, `port`, `log_level` and `principal` of each.
nfs_servers: []

# Seconds to wait until servers on hosts accept connections.
nfs_timeout: 120

# Servers of this host to remove. Servers and NFS clusters that Ceph must forget after that.
nfs_removed: []
nfs_former_servers: []
nfs_former_clusters: []

# NFS clusters in which no stopped server will start again. The MDS evicts the sessions that former servers have left.
nfs_evict_dead_sessions: []
