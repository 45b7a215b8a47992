---
argument_specs:
  main:
    short_description: Keep the namespaces in pools for images of block devices
    description:
      - Makes namespaces in pools. Each separates the images of one tenant from those of others. Only namespaces in
        C(rados_namespaces_removed) are deleted, and only if they have no images.
    options:
      ceph_fsid:
        description: The cluster's fsid. By default it is read from the hosts, or made for a new cluster.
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
        description: Namespaces that are deleted, each with I(name) and I(pool). One with images is refused.
        type: list
        elements: dict
        default: []
