---
argument_specs:
  main:
    short_description: Mirror pools, their namespaces and filesystems to other clusters
    description:
      - Mirrors pools, their namespaces and filesystems to other clusters. It removes only schedules, directories and
        peers that an earlier run has named. The tokens of peers come from C(ceph_secrets) and are never shown.
    options:
      ceph_fsid:
        description: The cluster's fsid. By default it is read from the hosts, or generated for a new cluster.
        type: str
      ceph_admin_host:
        description: The inventory host on which cluster commands run. By default it is that of the first mon.
        type: str
      ceph_secrets:
        description: Secrets by their name. That of a peer has the key C(token), and perhaps C(direction).
        type: dict
      mirroring_wanted:
        description:
          - Pools, namespaces and filesystems, as for the option I(mirrored) of the module C(ceph_mirroring).
          - The I(secret) of a peer names an entry of the variable C(ceph_secrets), with the key C(token).
        type: list
        elements: dict
        default: []
      mirroring_modules:
        description: The mgr modules to turn on first, each with a I(name).
        type: list
        elements: dict
        default: []
      mirroring_peer_key_generation:
        description: The generation of the key in the pools' token. With 0 the key stays.
        type: int
        default: 0
      mirroring_peer_key_type:
        description: The type of that key. Empty means Ceph's default.
        type: str
        default: ""
      mirroring_tokens:
        description: This cluster's tokens to read, as for I(peer_tokens) of the module C(ceph_credentials_info).
        type: list
        elements: dict
        default: []
      mirroring_secrets:
        description: The Secrets that get these tokens in Kubernetes.
        type: list
        elements: dict
        default: []
