---
argument_specs:
  main:
    short_description: Manage the pools of a Ceph cluster
    description:
      - Creates pools that are missing, with their CRUSH rule or erasure code profile, and updates settings that differ.
        It deletes a pool only if C(pools_removed) names it and it has no images.
    options:
      ceph_fsid:
        description: The cluster's fsid. By default it is read from the hosts, or generated for a new cluster.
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
        description: Names of pools to delete with all their data. A pool with RBD images is not deleted, and the role
          fails.
        type: list
        elements: str
        default: []
      pools_rule_roots:
        description: Maps existing CRUSH rules to the CRUSH root that each must use. The data of their pools moves to
          that root.
        type: dict
        default: {}
      pools_emptied:
        description: Names of pools in I(pools_removed) whose images are deleted first, although clients may use them.
        type: list
        elements: str
        default: []
