---
# Made from meta/argument_specs.yml by `make reference`.

# The daemons of this host.
mirror_daemons_present: []

# The daemons of this host to remove.
mirror_daemons_removed: []

# Users to remove from the cluster, such as `client.rbd-mirror.b`.
mirror_daemons_removed_users: []
