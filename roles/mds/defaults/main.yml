---
# Made from meta/argument_specs.yml by `make reference`.

# The MDS of this host.
mds_daemons: []

# Options in the configuration database for the MDS of all hosts.
mds_settings: []

# Filesystems to reduce to a single active MDS for an upgrade, each as documented for the module
# `ceph_orchestrator.ceph.ceph_filesystem`. These settings are applied before an MDS restarts.
mds_alone: []

# The MDS of this host to remove.
mds_removed: []

# Users to remove from the cluster, such as `mds.files-b`.
mds_removed_users: []

# Options to remove from the configuration database.
mds_removed_settings: []
