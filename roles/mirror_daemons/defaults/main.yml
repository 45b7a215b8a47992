---
# The daemons of this host: `type`, `id` and, if needed, `record` and `resources` of each.
mirror_daemons_present: []

# Daemons of this host to remove, and users to remove from the cluster.
mirror_daemons_removed: []
mirror_daemons_removed_users: []
