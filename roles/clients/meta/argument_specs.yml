---
argument_specs:
  main:
    short_description: Manage the Ceph users of applications, and their keyrings
    description:
      - Creates Ceph users for applications, sets their caps, and writes their keyrings where applications read them. An
        existing user keeps its key. Only users in C(clients_removed) are deleted.
    options:
      ceph_fsid:
        description: The cluster's fsid. By default it is read from the hosts, or generated for a new cluster.
        type: str
      ceph_admin_host:
        description: The inventory host on which cluster commands run. By default it is that of the first mon.
        type: str
      clients_wanted:
        description:
          - Users that the cluster must have. Each has an I(entity), and any other option of a user in the module
            M(ceph_orchestrator.ceph.ceph_auth).
        type: list
        elements: dict
        default: []
      clients_ciphers:
        description:
          - Key types that the mons must accept before the users are created, as in the module
            M(ceph_orchestrator.ceph.ceph_auth). An empty list changes nothing.
        type: list
        elements: str
        default: []
      clients_keyrings:
        description:
          - Keyrings that the host must have. Each has a I(path) and an I(entity), which must be in
            I(clients_wanted) too.
        type: list
        elements: dict
        default: []
      clients_removed:
        description: Names of users that are deleted, such as C(client.app). Applications with their keys lose access.
        type: list
        elements: str
        default: []
      clients_keyrings_removed:
        description:
          - Keyrings to remove from the host. Each has a I(path) and an I(entity). If the file also has keys of other
            users, only this user's key is removed.
        type: list
        elements: dict
        default: []
      clients_secrets:
        description:
          - In Kubernetes, Secrets from which applications read their key. Their options are those of the module
            M(ceph_orchestrator.ceph.ceph_kubernetes_secret). Each value in I(keys) is the name of a user in
            I(clients_wanted), and is replaced by that user's key.
        type: list
        elements: dict
        default: []
