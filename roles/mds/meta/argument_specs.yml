---
argument_specs:
  main:
    short_description: Run the MDS of a Ceph cluster
    description:
      - Creates the users and keyrings of the daemons that serve filesystems (MDS), sets their options, and runs them.
        Existing users get the right caps and keep their keys. Without a quorum the role fails before it changes
        anything. The role C(filesystems) creates the filesystems.
    options:
      ceph_fsid:
        description: The cluster's fsid. By default it is read from the hosts, or generated for a new cluster.
        type: str
      ceph_mons: &ceph_mons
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
      ceph_admin_host: &ceph_admin_host
        description: The inventory host on which cluster commands run. By default it is that of the first mon.
        type: str
      ceph_public_network:
        description: The network of mons and clients, for ceph.conf. By default the existing line is not changed.
        type: str
      ceph_cluster_network:
        description: The network between OSDs, for ceph.conf. By default the existing line is not changed.
        type: str
      mds_daemons:
        description: The MDS of this host.
        type: list
        elements: dict
        default: []
        options:
          id:
            description: The MDS's id.
            type: str
            required: true
          record:
            description: A hash of the desired configuration. It is stored on deployment, so that later runs can detect
              changes.
            type: str
          resources:
            description: Its resource limits, as documented for the module ceph_systemd_daemon.
            type: dict
          object:
            description:
              - In Kubernetes, the CephFilesystem that owns it, as documented for the module ceph_kubernetes_daemon.
            type: dict
      mds_settings:
        description: Options in the configuration database for the MDS of all hosts.
        type: list
        elements: dict
        default: []
        options:
          section:
            description: The MDS, such as C(mds.files-a).
            type: str
            required: true
          name:
            description: The option.
            type: str
            required: true
          value:
            description: Its value.
            type: str
            required: true
      mds_alone:
        description:
          - Filesystems to reduce to a single active MDS for an upgrade, each as documented for the module
            M(ceph_orchestrator.ceph.ceph_filesystem). These settings are applied before an MDS restarts.
        type: list
        elements: dict
        default: []
  absent:
    short_description: Remove MDS
    description:
      - Stops and disables them, and removes their files, users and options.
    options:
      ceph_fsid:
        description: The cluster's fsid. A daemon of another cluster is refused.
        type: str
      ceph_mons: *ceph_mons
      ceph_admin_host: *ceph_admin_host
      mds_removed:
        description: The MDS of this host to remove.
        type: list
        elements: dict
        default: []
        options:
          id:
            description: The MDS's id.
            type: str
            required: true
      mds_removed_users:
        description: Users to remove from the cluster, such as C(mds.files-b).
        type: list
        elements: str
        default: []
      mds_removed_settings:
        description: Options to remove from the configuration database.
        type: list
        elements: dict
        default: []
        options:
          section:
            description: The MDS, such as C(mds.files-b).
            type: str
            required: true
          name:
            description: The option.
            type: str
            required: true
