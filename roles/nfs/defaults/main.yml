---
# Made from meta/argument_specs.yml by `make reference`.

# The NFS clusters to prepare, as documented for the module ceph_nfs.
nfs_clusters: []

# Whether to create the pool `.nfs` with Ceph's defaults if it is missing.
nfs_create_pool: false

# Whether to turn on the mgr module `nfs`. Exports need it.
nfs_enable_module: false

# Exports to write or remove, as documented for the module ceph_nfs_export.
nfs_exports: []

# The servers of this host.
nfs_servers: []

# Seconds to wait until servers on hosts accept connections. With 0 the role does not wait.
nfs_timeout: 120

# The servers of this host to remove. Each has an `id`.
nfs_removed: []

# The ids of removed servers of all hosts. Their Ceph users and their entries in the grace database are deleted.
nfs_former_servers: []

# The names of deleted NFS clusters. The config-key entries that track them are removed.
nfs_former_clusters: []

# The NFS clusters whose dead sessions the MDS evicts, as documented for the module ceph_nfs.
nfs_evict_dead_sessions: []
