---
argument_specs:
  main:
    short_description: Run NFS servers and manage their exports
    description:
      - Prepares the pool C(.nfs), writes exports, and runs NFS servers (NFS-Ganesha). Each server gets its own unit and
        configuration, so an existing C(nfs-ganesha.service) is not changed. The role C(filesystems) creates the
        filesystems first. It removes only the servers and exports that are named.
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
      nfs_clusters:
        description: The NFS clusters to prepare, as documented for the module ceph_nfs.
        type: list
        elements: dict
        default: []
      nfs_create_pool:
        description: Whether to create the pool C(.nfs) with Ceph's defaults if it is missing.
        type: bool
        default: false
      nfs_enable_module:
        description: Whether to turn on the mgr module C(nfs). Exports need it.
        type: bool
        default: false
      nfs_exports:
        description: Exports to write or remove, as documented for the module ceph_nfs_export.
        type: list
        elements: dict
        default: []
      nfs_servers:
        description: The servers of this host.
        type: list
        elements: dict
        default: []
        options:
          id:
            description: The server's id, such as C(shares.a).
            type: str
            required: true
          cluster:
            description: The name of its NFS cluster, such as C(shares).
            type: str
            required: true
          port:
            description: The port on which it serves.
            type: int
            required: true
          log_level:
            description: Ganesha's log level, such as C(NIV_INFO).
            type: str
            required: true
          principal:
            description: Its name in Kerberos, or an empty string. A change restarts it.
            type: str
            required: true
          mode:
            description: With C(failover), the server is a standby unless its host has the virtual IP address.
            type: str
            choices: [failover]
          remount:
            description: Any string. Changing it restarts the server, which is necessary after a filesystem was
              recreated.
            type: str
          record:
            description: A hash of the desired configuration. It is stored on deployment, so that later runs can detect
              changes.
            type: str
          resources:
            description: Its resource limits, as documented for the module ceph_systemd_daemon.
            type: dict
          object:
            description: In Kubernetes, the CephNFS that owns it, as documented for the module ceph_kubernetes_daemon.
            type: dict
      nfs_timeout:
        description: Seconds to wait until servers on hosts accept connections. With 0 the role does not wait.
        type: int
        default: 120
      nfs_removed:
        description: The servers of this host to remove. Each has an I(id).
        type: list
        elements: dict
        default: []
      nfs_former_servers:
        description: The ids of removed servers of all hosts. Their Ceph users and their entries in the grace database
          are deleted.
        type: list
        elements: str
        default: []
      nfs_former_clusters:
        description: The names of deleted NFS clusters. The config-key entries that track them are removed.
        type: list
        elements: str
        default: []
      nfs_evict_dead_sessions:
        description: The NFS clusters whose dead sessions the MDS evicts, as documented for the module ceph_nfs.
        type: list
        elements: str
        default: []
