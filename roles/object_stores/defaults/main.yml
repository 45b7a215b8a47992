---
# Made from meta/argument_specs.yml by `make reference`.

# Object stores that the cluster must have. Each has a `name`, and any option of the module
# `ceph_orchestrator.ceph.ceph_object_store`.
object_stores_wanted: []

# Options in the configuration database, each with `section`, `name`, and a `secret` of `name` and `key`.
object_stores_secret_settings: []

# Stores whose gateways run elsewhere, as for `ceph_orchestrator.ceph.ceph_object_store`.
object_stores_external: []

# External stores whose addresses and keys are deleted from the config-key store.
object_stores_forgotten: []

# Object stores to remove, with their gateways.
object_stores_removed: []
