---
# Filesystems that the cluster must have: `name`, and all options of the module ceph_filesystem.
filesystems_wanted: []

# The MDS of these filesystems: `type` and `id` of each. If they do not serve one, the error says what they wait for.
filesystems_mds: []

# Filesystems to delete with all their files, if they have no subvolumes: `name` and `pools` of each. `mds`, `users` and
# `settings` name their MDS, and the users and options of these. Without a name, only the MDS are removed.
filesystems_removed: []

# Seconds to wait until their MDS serve them.
filesystems_timeout: 60
