---
argument_specs:
  main:
    short_description: Keep the users of applications, and their keyrings
    description:
      - Makes users of Ceph for applications, sets their caps, and writes their keyrings where applications read them. A
        user keeps its key. Only users in C(clients_removed) are deleted.
    options:
      ceph_fsid:
        description: The cluster's fsid. By default it is read from the hosts, or made for a new cluster.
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
          - Types of keys that the mons must accept before the users are made, as in the module
            M(ceph_orchestrator.ceph.ceph_auth). If the list is empty, they stay as they are.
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
          - Keyrings that the host loses. Each has a I(path) and an I(entity). If the file has keys of other users, it
            stays with those.
        type: list
        elements: dict
        default: []
      clients_secrets:
        description:
          - In Kubernetes, Secrets from which applications read their key. Their options are those of the module
            M(ceph_orchestrator.ceph.ceph_kubernetes_secret). For each of the I(keys), they have the name of a user in
            I(clients_wanted).
        type: list
        elements: dict
        default: []
