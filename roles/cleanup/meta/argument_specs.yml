---
argument_specs:
  main:
    short_description: Remove the rest of a Ceph cluster from a host
    description:
      - Removes the rest of a cluster from a host. Remove its daemons before. By default the role removes only what the
        roles wrote into C(ceph.conf). With C(cleanup_data) it also clears the cluster's disks and removes its stores
        and keys. A disk is cleared only if its label says, right before the write, that it holds an OSD of
        C(ceph_fsid). Everything that belongs to another cluster stays and is reported.
    options:
      ceph_fsid:
        description: The cluster's fsid. Everything that belongs to another cluster stays.
        type: str
        required: true
      cleanup_data:
        description: Whether to remove data and keys too. After that the cluster cannot be restored.
        type: bool
        default: false
      cleanup_services:
        description: Other services of the host to remove.
        type: list
        elements: str
        choices: [addons, crash, logrotate]
        default: []
      cleanup_daemons:
        description: Daemons of this host whose data is removed if cleanup_data is set.
        type: list
        elements: dict
        default: []
        options:
          type:
            description: The kind of daemon.
            type: str
            choices: [mon, mgr, osd, mds, rgw, rbd-mirror, fs-mirror, nfs]
            required: true
          id:
            description: The daemon's id.
            type: str
            required: true
      cleanup_devices:
        description: Devices with OSDs of the cluster. They are cleared if cleanup_data is set.
        type: list
        elements: str
        default: []
      cleanup_osds:
        description: The uuids of OSDs on logical volumes. They are removed if cleanup_data is set.
        type: list
        elements: str
        default: []
      cleanup_method:
        description: Whether to clear only labels and signatures, or the complete disk.
        type: str
        choices: [quick, complete]
        default: quick
      cleanup_data_source:
        description: The data that overwrites a complete disk.
        type: str
        choices: [zero, random]
        default: zero
      cleanup_iteration:
        description: How many times a complete disk is overwritten.
        type: int
        default: 1
