---
argument_specs:
  main:
    short_description: Manage CephFS subvolume groups
    description:
      - Creates subvolume groups in existing filesystems, and sets their quota and their MDS pinning. Only groups in
        C(subvolume_groups_removed) are deleted.
    options:
      ceph_fsid:
        description: The cluster's fsid. By default it is read from the hosts, or generated for a new cluster.
        type: str
      ceph_admin_host:
        description: The inventory host on which cluster commands run. By default it is that of the first mon.
        type: str
      subvolume_groups_wanted:
        description:
          - Groups that filesystems must have. Each has a I(name) and a I(filesystem), and any option of the module
            M(ceph_orchestrator.ceph.ceph_subvolume_group).
        type: list
        elements: dict
        default: []
      subvolume_groups_removed:
        description: Groups to delete. Each has a I(name) and a I(filesystem). A group with subvolumes is not deleted,
          and the role fails.
        type: list
        elements: dict
        default: []
