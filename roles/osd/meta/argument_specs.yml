---
argument_specs:
  main:
    short_description: Create OSDs on blank devices and run all OSDs of a host
    description:
      - Creates OSDs on the wanted devices that are blank, runs all the cluster's OSDs on the host, and waits until they
        are up.
      - A device that is not blank, or that cannot be read, is refused with the reason and never written. For example,
        it may have a filesystem, a partition table, a mount or another cluster's label.
      - Each start finds an OSD's device by the uuid in its label, even if the kernel has renamed the device.
      - If an OSD's disk or volume has grown, the OSD is expanded at its next start.
      - The bootstrap keys for creating OSDs exist only while they are needed.
      - If an earlier run was interrupted, its work is completed or cleaned up first.
      - Encrypted OSDs, several OSDs on a device, metadata devices and logical volumes need C(ceph-volume lvm). The free
        space for their volumes is checked before anything is written. All other OSDs are created with C(ceph-volume
        raw).
    options:
      ceph_fsid:
        description: The cluster's fsid. By default it is read from the hosts, or generated for a new cluster.
        type: str
      ceph_mons:
        description: All existing and new mons of the cluster. By default there is one on each host of the group mons.
        type: list
        elements: dict
        options:
          name:
            description: The mon's id.
            type: str
            required: true
          host:
            description: Its inventory host. It is empty if that is unknown.
            type: str
            required: true
          address:
            description: Its IP address, without a port.
            type: str
            required: true
          addrs:
            description: All its addresses in Ceph's own form. By default it has both protocols with their usual ports.
            type: str
      ceph_admin_host:
        description: The inventory host on which cluster commands run. By default it is that of the first mon.
        type: str
      ceph_public_network:
        description: The network of mons and clients, for ceph.conf. By default the existing line is not changed.
        type: str
      ceph_cluster_network:
        description: The network between OSDs, for ceph.conf. By default the existing line is not changed.
        type: str
      ceph_allow_loop_devices:
        description: Whether loop devices may be used. Use this only for tests.
        type: bool
      osd_devices:
        description: Devices for OSDs. A device that is not blank is refused and never written.
        type: list
        elements: dict
        default: []
        options:
          path:
            description: The device, by any name or link.
            type: str
            required: true
          size:
            description:
              - Its size in bytes. A device of another size is refused, because its name now belongs to another disk.
            type: int
          device_class:
            description: Its CRUSH device class. By default Ceph detects it.
            type: str
          mode:
            description: The mode of ceph-volume. By default the other options decide.
            type: str
            choices: [raw, lvm]
          osds_per_device:
            description: How many OSDs the device should hold.
            type: int
          encrypted:
            description: Whether the OSDs are encrypted with dm-crypt.
            type: bool
          metadata_device:
            description: A device for the DB, by any name or link.
            type: str
          database_size_mb:
            description: The size of each DB. By default the metadata device is shared evenly.
            type: int
          wal_device:
            description: A device for the write-ahead log, by any name or link.
            type: str
          wal_size_mb:
            description: The size of each log on the WAL device. By default it is 2048.
            type: int
          osd_ids:
            description: Ids of destroyed OSDs that the new ones take over.
            type: list
            elements: int
          initial_weight:
            description: The initial CRUSH weight of a new OSD. By default Ceph uses its size.
            type: str
          primary_affinity:
            description: How often Ceph chooses the OSD as primary, from 0 to 1.
            type: str
      osd_look_first:
        description:
          - Whether to check for blank devices first, and create the bootstrap keys only if they are needed.
          - A planner that lists only blank devices does not need this.
        type: bool
        default: true
      osd_record:
        description: A hash of the desired configuration. It is stored with each OSD of the host, so that later runs can
          detect changes.
        type: str
        default: ""
      osd_restart_on:
        description: Not a list of OSDs, but any text that stands for settings which OSDs read only when they start,
          such as network options. If C(osd_record) is set and this text changes, the OSDs need a restart. Only those in
          C(osd_restarts) get it.
        type: str
        default: ""
      osd_resources:
        description:
          - Resource limits and config hashes of OSDs, by device class. The empty name stands for all other classes.
          - Each has C(record), C(resources) and C(environment), as documented for the module ceph_systemd_daemon.
        type: dict
        default: {}
      osd_known_classes:
        description: The device classes that the OSDs have in the CRUSH map, by OSD number. They override the class of
          the device.
        type: dict
        default: {}
      osd_crush_location:
        description:
          - The place of the host's OSDs in the CRUSH map, as pairs of C(key=value). If it is empty, Ceph decides.
          - Any other text is refused, because OSDs would not start with it.
          - By default ceph.conf is not changed, and Ceph puts the OSDs into their host in the root C(default).
        type: str
      osd_first_place:
        description:
          - The CRUSH location of new OSDs that have an initial weight. They are added to the map before they start.
          - By default it is osd_crush_location.
        type: str
      osd_ignored_uuids:
        description: OSDs on the host that must not run, such as purged ones whose disk was not cleared yet.
        type: list
        elements: str
        default: []
      osd_restarts:
        description:
          - The OSDs of this host, by number, that are allowed to restart. They restart only if a change of their
            configuration requires it. To force a restart, use C(osd_renewed).
        type: list
        elements: int
        default: []
      osd_rekeyed:
        description: The OSDs of this host whose CephX key was changed in Ceph, each as C(id) and C(restart). The role
          updates their keyrings. A running OSD gets the new key without a restart, unless its C(restart) is true.
        type: list
        elements: dict
        default: []
        options:
          id:
            description: The OSD's number.
            type: int
            required: true
          restart:
            description: Whether to restart the OSD if it is running, because it cannot work with the old key.
            type: bool
            default: false
      osd_claimed:
        description:
          - In Kubernetes, OSDs that exist on PersistentVolumeClaims. The role then does not look at the node's disks.
          - Each has the fields that the module C(ceph_osd) returns for an OSD, a C(record) and a C(claim). The C(claim)
            has the C(device_set), the C(volumes) by role, the CRUSH C(location), and the C(settings) of the pod.
        type: list
        elements: dict
        default: []
      osd_renewed:
        description:
          - The OSDs of this host, by number, that are forced to restart, even if their configuration has not changed.
            This applies changes that an OSD notices only when it starts, such as a new key or a larger device.
        type: list
        elements: int
        default: []
      osd_restarts_need_consent:
        description: Whether to restart OSDs only if C(ceph osd ok-to-stop) allows stopping those of all hosts in the
          play together.
        type: bool
        default: true
      osd_class_update:
        description:
          - Whether existing OSDs get the class of their device too, like new ones.
          - This moves data if a CRUSH rule uses classes.
        type: bool
        default: false
      osd_refused_is_failure:
        description: Whether the run fails at its end if a device was refused or could not be prepared.
        type: bool
        default: true
      osd_up_timeout:
        description: Seconds to wait until the OSDs are up. With 0 the role does not wait.
        type: int
        default: 180
  absent:
    short_description: Remove OSDs
    description:
      - Stops and disables them, and removes their files. Their disks are not changed.
    options:
      ceph_fsid:
        description: The cluster's fsid. A daemon of another cluster is refused.
        type: str
      osd_removed:
        description: The OSDs of this host to remove.
        type: list
        elements: dict
        default: []
        options:
          id:
            description: The OSD's id.
            type: str
            required: true
          data:
            description: V(keep) leaves its data directory, V(aside) renames it within its parent folder, and V(delete)
              deletes it.
            type: str
            choices: [keep, aside, delete]
            default: keep
