---
argument_specs:
  main:
    short_description: Remove what is left of a Ceph cluster from a host
    description:
      - Removes what is left of a cluster from a host. Remove the daemons first. By default the role removes only what
        the roles wrote into C(ceph.conf). With C(cleanup_data) it also wipes the cluster's disks and deletes its mon
        stores and keys. A disk is wiped only if its label, read right before the write, shows an OSD of C(ceph_fsid).
        Anything that belongs to another cluster is left alone and reported.
    options:
      ceph_fsid:
        description: The cluster's fsid. Anything that belongs to another cluster is left alone.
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
        description: Devices with OSDs of the cluster. They are wiped if cleanup_data is set.
        type: list
        elements: str
        default: []
      cleanup_osds:
        description: The uuids of OSDs on logical volumes. They are removed if cleanup_data is set.
        type: list
        elements: str
        default: []
      cleanup_method:
        description: V(quick) wipes only labels and signatures. V(complete) overwrites the whole disk.
        type: str
        choices: [quick, complete]
        default: quick
      cleanup_data_source:
        description: What the method V(complete) writes to a disk.
        type: str
        choices: [zero, random]
        default: zero
      cleanup_iteration:
        description: How many times the method V(complete) overwrites a disk.
        type: int
        default: 1
