---
# Made from meta/argument_specs.yml by `make reference`.

# The generation of the new keys.
keys_generation: 2

# The group of users whose rotation is tracked together, such as osd.
keys_group: ""

# The users that get new keys.
keys_users: []

# The type of the new keys, aes or aes256k. If it is empty, Ceph chooses.
keys_type: ""

# OSDs and MDS daemons that receive their new key at runtime, without a restart.
keys_live: []

# Daemons that restart after the new keys are written.
keys_restarts: []

# One daemon of `keys_restarts`. The role waits until it is safe to stop, and after its restart until it is back.
keys_awaited: ""

# If `keys_awaited` is an OSD, the further OSDs of `keys_restarts` that restart together with it.
keys_other_osds: []

# Whether an OSD restarts only if `ceph osd ok-to-stop` allows it.
keys_osds_need_consent: true

# Whether to invalidate the old keys before the restart. Use it for daemons that fetch their key from Ceph.
keys_commit_first: false

# Give the new keys only to these hosts. Empty means all. The rotation remains unfinished until the other hosts have the
# keys too.
keys_only_hosts: []

# All users of each group. A group reaches the new generation when all its users have reached it.
keys_groups: {}
