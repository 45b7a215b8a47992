---
# Object stores that the cluster must have: `name`, and all options of the module ceph_object_store.
object_stores_wanted: []

# Object stores to remove: `name`, `pools` that go with it, and the `id` of their `gateways`.
object_stores_removed: []

# Options in the mons for gateways: `section`, `name` and `secret` of each.
object_stores_secret_settings: []
