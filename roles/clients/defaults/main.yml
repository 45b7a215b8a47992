---
# Made from meta/argument_specs.yml by `make reference`.

# Users that the cluster must have. Each has an `entity`, and any other option of a user in the module
# `ceph_orchestrator.ceph.ceph_auth`.
clients_wanted: []

# Key types that the mons must accept before the users are created, as in the module `ceph_orchestrator.ceph.ceph_auth`.
# An empty list changes nothing.
clients_ciphers: []

# Keyrings that the host must have. Each has a `path` and an `entity`, which must be in `clients_wanted` too.
clients_keyrings: []

# Names of users that are deleted, such as `client.app`. Applications with their keys lose access.
clients_removed: []

# Keyrings to remove from the host. Each has a `path` and an `entity`. If the file also has keys of other users, only
# this user's key is removed.
clients_keyrings_removed: []

# In Kubernetes, Secrets from which applications read their key. Their options are those of the module
# `ceph_orchestrator.ceph.ceph_kubernetes_secret`. Each value in `keys` is the name of a user in `clients_wanted`, and
# is replaced by that user's key.
clients_secrets: []
