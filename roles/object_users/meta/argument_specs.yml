---
argument_specs:
  main:
    short_description: Manage the users of object stores
    description:
      - Creates users that are missing, and updates settings that differ. Ceph creates their keys, which the role never
        shows. Only users in C(object_users_removed) are deleted.
    options:
      ceph_fsid:
        description: The cluster's fsid. By default it is read from the hosts, or generated for a new cluster.
        type: str
      ceph_admin_host:
        description: The inventory host on which cluster commands run. By default it is that of the first mon.
        type: str
      ceph_secrets:
        description: The values for the I(keys_from) of users, by name and key.
        type: dict
      object_users_wanted:
        description:
          - Users that object stores must have. Each has a I(name) and a I(store), and any option of the module
            M(ceph_orchestrator.ceph.ceph_object_user).
        type: list
        elements: dict
        default: []
      object_users_removed:
        description: Users that are deleted. Each has a I(name) and a I(store). A user who has buckets is refused.
        type: list
        elements: dict
        default: []
      object_users_accounts:
        description: Accounts that object stores must have, with the options of the same module.
        type: list
        elements: dict
        default: []
      object_users_removed_accounts:
        description: Accounts to delete. An account that has buckets or users is not deleted, and the role fails.
        type: list
        elements: dict
        default: []
      object_users_secrets:
        description:
          - In Kubernetes, Secrets from which applications read their keys. Their options are those of the module
            M(ceph_orchestrator.ceph.ceph_kubernetes_secret). Each of the I(keys) names a key, such as
            C(alice/access_key).
        type: list
        elements: dict
        default: []
      object_users_shown:
        description: Users whose keys are read for these Secrets. Each has a I(name) and a I(store).
        type: list
        elements: dict
        default: []
