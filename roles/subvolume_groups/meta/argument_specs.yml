---
argument_specs:
  main:
    short_description: Keep the groups for subvolumes of Ceph's filesystems
    description:
      - Makes groups for subvolumes in filesystems that are there, and sets their quota and how they are spread over the
        MDS. Only groups in C(subvolume_groups_removed) are deleted.
    options:
      ceph_fsid:
        description: The cluster's fsid. By default it is read from the hosts, or made for a new cluster.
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
        description: Groups that are deleted. Each has a I(name) and a I(filesystem). One with subvolumes is refused.
        type: list
        elements: dict
        default: []
