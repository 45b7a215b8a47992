---
# Made from meta/argument_specs.yml by `make reference`.

# Filesystems that the cluster must have. Each has a `name`, and any option of the module
# `ceph_orchestrator.ceph.ceph_filesystem`.
filesystems_wanted: []

# The MDS daemons of these filesystems. If a filesystem is not served, the error includes their state.
filesystems_mds: []

# Filesystems to delete with all their files. If a filesystem has subvolumes, it is not deleted and the role fails.
filesystems_removed: []

# Seconds to wait until their MDS serve them.
filesystems_timeout: 60
