---
# Object stores that the cluster must have: `name`, and all options of the module ceph_object_store.
object_stores_wanted: []

# Object stores to remove: `name`, `pools` that go with it, and the `id` of their `gateways`.
object_stores_removed: []

# Options in the mons for gateways: `section`, `name` and `secret` of each.
object_stores_secret_settings: []

# Stores whose gateways run elsewhere, and the names of those that are no longer used.
object_stores_external: []
object_stores_forgotten: []
