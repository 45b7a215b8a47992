---
# Users that object stores must have: `name`, `store`, and all options of the module ceph_object_user.
object_users_wanted: []

# Users that are deleted: `name` and `store`. A user who has buckets is refused.
object_users_removed: []

# Accounts that object stores must have, and accounts that are deleted, with the options of the module ceph_object_user.
object_users_accounts: []
object_users_removed_accounts: []

# In Kubernetes: Secrets with keys of users, and the users whose keys are read for them (`name` and `store`).
object_users_secrets: []
object_users_shown: []
