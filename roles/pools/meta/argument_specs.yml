---
argument_specs:
  main:
    short_description: Keep the pools of a Ceph cluster
    description:
      - Makes pools that are missing, with their CRUSH rule or erasure code profile, and changes what differs. It
        deletes a pool only if C(pools_removed) names it and it has no images.
    options:
      ceph_fsid:
        description: The cluster's fsid. By default it is read from the hosts, or made for a new cluster.
        type: str
      ceph_admin_host:
        description: The inventory host on which cluster commands run. By default it is that of the first mon.
        type: str
      pools_wanted:
        description: Pools that the cluster must have. Their options are those of M(ceph_orchestrator.ceph.ceph_pool).
        type: list
        elements: dict
        default: []
      pools_removed:
        description: Names of pools that are deleted with all their data. One with images of block devices is refused.
        type: list
        elements: str
        default: []
      pools_rule_roots:
        description: Existing CRUSH rules, each with the root that it must take. Their pools move there.
        type: dict
        default: {}
      pools_emptied:
        description: Names of pools in I(pools_removed) whose images are deleted first, although clients may use them.
        type: list
        elements: str
        default: []
