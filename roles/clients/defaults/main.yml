---
# Made from meta/argument_specs.yml by `make reference`.

# Users that the cluster must have. Each has an `entity`, and any other option of a user in the module
# `ceph_orchestrator.ceph.ceph_auth`.
clients_wanted: []

# Types of keys that the mons must accept before the users are made, as in the module
# `ceph_orchestrator.ceph.ceph_auth`. If the list is empty, they stay as they are.
clients_ciphers: []

# Keyrings that the host must have. Each has a `path` and an `entity`, which must be in `clients_wanted` too.
clients_keyrings: []

# Names of users that are deleted, such as `client.app`. Applications with their keys lose access.
clients_removed: []

# Keyrings that the host loses. Each has a `path` and an `entity`. If the file has keys of other users, it stays with
# those.
clients_keyrings_removed: []

# In Kubernetes, Secrets from which applications read their key. Their options are those of the module
# `ceph_orchestrator.ceph.ceph_kubernetes_secret`. For each of the `keys`, they have the name of a user in
# `clients_wanted`.
clients_secrets: []
