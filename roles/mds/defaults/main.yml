---
# Made from meta/argument_specs.yml by `make reference`.

# The MDS of this host.
mds_daemons: []

# Options in the mons for the MDS of all hosts.
mds_settings: []

# Filesystems whose MDS change to another release, each as documented for the module
# `ceph_orchestrator.ceph.ceph_filesystem`. They get these settings before an MDS restarts.
mds_alone: []

# The MDS of this host to remove.
mds_removed: []

# Users to remove from the cluster, such as `mds.files-b`.
mds_removed_users: []

# Options to remove from the mons.
mds_removed_settings: []
