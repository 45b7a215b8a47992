---
argument_specs:
  main:
    short_description: Manage the RADOS namespaces of RBD pools
    description:
      - Creates namespaces in pools. Each separates the images of one tenant from those of others. Only namespaces in
        C(rados_namespaces_removed) are deleted, and only if they have no images.
    options:
      ceph_fsid:
        description: The cluster's fsid. By default it is read from the hosts, or generated for a new cluster.
        type: str
      ceph_admin_host:
        description: The inventory host on which cluster commands run. By default it is that of the first mon.
        type: str
      rados_namespaces_wanted:
        description: Namespaces that pools must have. Each has a I(name) and a I(pool).
        type: list
        elements: dict
        default: []
      rados_namespaces_removed:
        description: Namespaces to delete, each with I(name) and I(pool). A namespace with images is not deleted, and
          the role fails.
        type: list
        elements: dict
        default: []
