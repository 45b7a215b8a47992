---
argument_specs:
  main:
    short_description: Manage the filesystems of a Ceph cluster
    description:
      - Creates missing filesystems on existing pools, and updates settings that differ. Then it waits until MDS daemons
        serve them. It deletes only the filesystems in C(filesystems_removed), and never one that has subvolumes. The
        role C(mds) runs the MDS daemons, and the role C(pools) creates the pools.
    options:
      ceph_fsid:
        description: The cluster's fsid. By default it is read from the hosts, or generated for a new cluster.
        type: str
      ceph_admin_host:
        description: The inventory host on which cluster commands run. By default it is that of the first mon.
        type: str
      filesystems_wanted:
        description:
          - Filesystems that the cluster must have. Each has a I(name), and any option of the module
            M(ceph_orchestrator.ceph.ceph_filesystem).
        type: list
        elements: dict
        default: []
      filesystems_mds:
        description: The MDS daemons of these filesystems. If a filesystem is not served, the error includes their
          state.
        type: list
        elements: dict
        default: []
        options:
          type:
            description: Always C(mds).
            type: str
            required: true
          id:
            description: The MDS's id.
            type: str
            required: true
      filesystems_removed:
        description: Filesystems to delete with all their files. If a filesystem has subvolumes, it is not deleted and
          the role fails.
        type: list
        elements: dict
        default: []
        options:
          name:
            description: The filesystem. If it is empty, only the MDS are removed.
            type: str
            required: true
          pools:
            description: The pools to delete after it.
            type: list
            elements: str
          mirrored:
            description: Whether its mirroring is turned off first.
            type: bool
          preserve:
            description: Delete only its MDS daemons, and only if it has no subvolumes. The filesystem and its pools are
              preserved.
            type: bool
          mds:
            description: Its MDS, each with its I(id).
            type: list
            elements: dict
          users:
            description: The users of its MDS, such as C(mds.files-a).
            type: list
            elements: str
          settings:
            description: Options of its MDS in the configuration database, each with I(section) and I(name).
            type: list
            elements: dict
      filesystems_timeout:
        description: Seconds to wait until their MDS serve them.
        type: int
        default: 60
