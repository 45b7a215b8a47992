---
# Made from meta/argument_specs.yml by `make reference`.

# The generation of the new keys.
keys_generation: 2

# The group under which the users are recorded, such as osd.
keys_group: ""

# The users that get new keys.
keys_users: []

# The type of the new keys, aes or aes256k. If it is empty, Ceph chooses.
keys_type: ""

# OSDs and MDS that are told their new key while they run.
keys_live: []

# Daemons that restart when the keys are stored.
keys_restarts: []

# The one among them that must be allowed to stop, and must come back.
keys_awaited: ""

# Whether an OSD restarts only if Ceph allows it.
keys_osds_need_consent: true

# Whether the old keys end before the restart, for daemons that fetch their key from Ceph.
keys_commit_first: false

# The hosts of the play, if other hosts need the key later. The rotation then stays open.
keys_only_hosts: []

# All members of each group. A group gets the generation when all of them have it.
keys_groups: {}
