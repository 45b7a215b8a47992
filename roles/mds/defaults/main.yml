---
# The MDS of this host: `id` and, if needed, `record` and `resources` of each.
mds_daemons: []

# Options in the mons for all MDS: `section`, `name` and `value` of each.
mds_settings: []

# Filesystems whose MDS change to another release, as the module ceph_filesystem takes them, with a single active MDS.
mds_alone: []

# MDS of this host to remove, and users and options to remove from the cluster.
mds_removed: []
mds_removed_users: []
mds_removed_settings: []
