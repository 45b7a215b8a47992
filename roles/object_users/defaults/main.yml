---
# Made from meta/argument_specs.yml by `make reference`.

# Users that object stores must have. Each has a `name` and a `store`, and any option of the module
# `ceph_orchestrator.ceph.ceph_object_user`.
object_users_wanted: []

# Users that are deleted. Each has a `name` and a `store`. A user who has buckets is refused.
object_users_removed: []

# Accounts that object stores must have, with the options of the same module.
object_users_accounts: []

# Accounts to delete. An account that has buckets or users is not deleted, and the role fails.
object_users_removed_accounts: []

# In Kubernetes, Secrets from which applications read their keys. Their options are those of the module
# `ceph_orchestrator.ceph.ceph_kubernetes_secret`. Each of the `keys` names a key, such as `alice/access_key`.
object_users_secrets: []

# Users whose keys are read for these Secrets. Each has a `name` and a `store`.
object_users_shown: []
