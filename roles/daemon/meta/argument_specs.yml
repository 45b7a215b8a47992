---
argument_specs:
  main:
    short_description: Run Ceph daemons under their supervisor
    description:
      - >-
        Runs a host's daemons under their supervisor, which is systemd or Kubernetes. Only this role depends on the
        supervisor. The other roles pass it a description of each daemon: the commands that create its data directory,
        commands to run before each start, its settings and its files.
      - Under systemd each daemon uses Ceph's packaged unit with a drop-in, its own lines in C(ceph.conf), and a state
        file in C(/var/lib/ceph-orchestrator). All daemons of a host start at the same time, and the role waits for all
        of them. A running daemon is restarted only if its environment or C(restart_on) changes.
    options:
      ceph_descriptions:
        description: The settings from which each config hash (C(record)) was computed. They are stored with the hash,
          so that later plans can show what has changed.
        type: dict
      ceph_metrics_port:
        description: In Kubernetes, the new port of the mgrs' pods to which the Service C(rook-ceph-mgr) must lead.
        type: int
      ceph_pinned:
        description: In Kubernetes, daemons whose repair must keep their pod template, such as C(mgr.a).
        type: list
        elements: str
      ceph_renewed:
        description: Daemons to redeploy now with the host's current runtime and image, such as C(osd.3). They restart.
        type: list
        elements: str
      daemon_supervisor: &daemon_supervisor
        description: The supervisor that runs the daemons.
        type: str
        choices: [systemd, kubernetes]
        default: systemd
      daemon_cluster: &daemon_cluster
        description: In Kubernetes, the CephCluster that the daemons belong to.
        type: dict
        default: {}
      ceph_admin_host: &ceph_admin_host
        description: In Kubernetes, the inventory host that connects to its API server.
        type: str
      ceph_firewall:
        description: Whether to open the daemons' ports if firewalld or ufw runs.
        type: str
        choices: [managed, unmanaged]
      daemon_ports:
        description:
          - Ports to open besides the usual ones of the daemons' types, such as C(9283/tcp).
          - They are opened only if C(ceph_firewall) is C(managed).
        type: list
        elements: str
        default: []
      daemon_conf:
        description: Settings for ceph.conf by section. Its other lines are not changed.
        type: dict
        default: {}
      daemon_conf_defaults:
        description: Settings that are written only if ceph.conf does not have them.
        type: dict
        default: {}
      daemon_given:
        description: The secret values that the daemons' I(given_files) refer to, by the name and key of each secret.
        type: dict
        default: {}
      daemon_files:
        description: Files that all these daemons need.
        type: list
        elements: dict
        default: []
        options:
          path:
            description: The file.
            type: str
            required: true
          content:
            description: Its text.
            type: str
            required: true
          mode:
            description: Its mode.
            type: str
      daemon_instances:
        description:
          - The daemons of this host, each with type, id, record, data_dir, init, before_start, environment,
            settings and about, as documented for the module ceph_systemd_daemon.
        type: list
        elements: dict
        default: []
      daemon_enabled:
        description:
          - Whether the daemons start at boot. For mons that do not, the entry point C(quorum) enables this later.
        type: bool
        default: true
      daemon_serve_timeout:
        description:
          - On hosts, seconds to wait until each MDS, gateway, NFS server and mirror daemon responds to a check for its
            type.
          - With 0 the role does not wait for that.
        type: int
        default: 0
      daemon_start_timeout:
        description:
          - Seconds to wait until all the daemons run.
          - The time spent in pre-start commands, such as those that open volumes, does not count.
        type: int
        default: 60
  absent:
    short_description: Remove Ceph daemons from their supervisor
    options:
      daemon_supervisor: *daemon_supervisor
      daemon_cluster: *daemon_cluster
      ceph_admin_host: *ceph_admin_host
      daemon_fsid:
        description: The fsid of the cluster to which the daemons must belong. If it is empty, any cluster is accepted.
        type: str
        default: ""
      daemon_removed:
        description:
          - The daemons to remove, each with type, id, data_dir and settings, data (keep, aside or delete)
            and state C(absent), as documented for the module ceph_systemd_daemon.
        type: list
        elements: dict
        default: []
      daemon_stop_timeout:
        description: Seconds to wait until they have stopped.
        type: int
        default: 120
  explain:
    short_description: Ask the supervisor why daemons are not ready
    description:
      - Registers the variable daemon_explained. Its field C(text) has the last log lines of daemons that do not run.
    options:
      daemon_supervisor: *daemon_supervisor
      daemon_cluster: *daemon_cluster
      ceph_admin_host: *ceph_admin_host
      daemon_instances: &daemon_instances
        description: The daemons, each with type and id.
        type: list
        elements: dict
        default: []
  new_keys:
    short_description: Store rotated keys, and restart daemons that need it
    options:
      daemon_supervisor: *daemon_supervisor
      daemon_new_keys:
        description: The rotated key of each user.
        type: dict
        default: {}
      daemon_restarts:
        description: Daemons that restart to read their rotated key, such as mgr.a.
        type: list
        elements: str
        default: []
  restart:
    short_description: Restart running daemons
    options:
      daemon_supervisor: *daemon_supervisor
      daemon_instances: *daemon_instances
  upgrade:
    short_description: On hosts, restart daemons that do not run the installed version
    options:
      daemon_upgraded:
        description: Daemons of this host, such as mon.a.
        type: list
        elements: str
        required: true
      daemon_respawning:
        description: Mgrs that may exit because of this upgrade, and are then started again without systemd's delay.
          Each has a name and a host.
        type: list
        elements: dict
  reboot:
    short_description: On a host, begin a reboot
    options: {}
  replaced:
    short_description: In Kubernetes, mark OSDs that are replaced
    options:
      daemon_cluster: *daemon_cluster
      daemon_replaced:
        description: The OSDs, as documented for the module ceph_kubernetes_replacement.
        type: list
        elements: dict
        required: true
  services:
    short_description: Run or remove other services under the supervisor
    options:
      daemon_supervisor: *daemon_supervisor
      daemon_cluster: *daemon_cluster
      ceph_admin_host: *ceph_admin_host
      daemon_services:
        description: The services, as documented for the module ceph_systemd_service.
        type: list
        elements: dict
        default: []
  identity_info:
    short_description: Read which cluster the hosts belong to
    description:
      - Registers daemon_identity on each host, and daemon_admin_identity if the admin host is not one of them.
    options:
      daemon_supervisor: *daemon_supervisor
      daemon_cluster: *daemon_cluster
      ceph_admin_host: *ceph_admin_host
      daemon_fsid:
        description: The fsid of the expected cluster. It is empty if that is not known yet.
        type: str
        default: ""
      daemon_admin_host:
        description: The inventory host on which cluster commands run.
        type: str
        required: true
  members:
    short_description: Find the mons and mgrs, and name new ones
    description:
      - Sets daemon_members, with mons and admin_host, and daemon_mgrs, with the mgrs of each host. It changes no host.
    options:
      daemon_supervisor: *daemon_supervisor
      daemon_cluster: *daemon_cluster
      ceph_admin_host:
        description: The inventory host on which cluster commands run.
        type: str
      ceph_fsid:
        description: The cluster's fsid. By default it is read from the hosts.
        type: str
      ceph_mons:
        description: All mons of the cluster. If they are given, only mgrs are named.
        type: list
        elements: dict
      ceph_public_network:
        description: The network in which a new mon gets its address, if the inventory has none for its host.
        type: str
      daemon_mgr_hosts:
        description: Hosts that should have a mgr.
        type: list
        elements: str
        default: []
  identity:
    short_description: Write the cluster's identity
    description:
      - Registers daemon_addresses if the supervisor gives the mons their addresses.
    options:
      daemon_supervisor: *daemon_supervisor
      daemon_cluster: *daemon_cluster
      ceph_admin_host: *ceph_admin_host
      daemon_fsid: &daemon_fsid
        description: The cluster's fsid.
        type: str
        default: ""
      daemon_mon_key:
        description: The key of the Ceph user C(mon.).
        type: str
        default: ""
      daemon_admin_key:
        description: The key of client.admin.
        type: str
        default: ""
      daemon_mons:
        description: All existing and new mons of the cluster, each with name, host and address.
        type: list
        elements: dict
        default: []
  keyrings:
    short_description: Write or remove keyrings
    options:
      daemon_supervisor: *daemon_supervisor
      daemon_cluster: *daemon_cluster
      ceph_admin_host: *ceph_admin_host
      daemon_keyrings:
        description: The keyrings, as documented for the module ceph_keyring.
        type: list
        elements: dict
        default: []
      daemon_programs:
        description: Programs that the host must have.
        type: list
        elements: str
        default: []
  secrets:
    short_description: Write or remove the Secrets of applications
    options:
      daemon_supervisor:
        description: The supervisor that runs the daemons. Hosts have no Secrets, so nothing happens with systemd.
        type: str
        choices: [systemd, kubernetes]
        default: systemd
      daemon_cluster:
        description: The CephCluster to which the users belong.
        type: dict
        default: {}
      ceph_admin_host:
        description: The inventory host that connects to the API server.
        type: str
      daemon_secrets:
        description: The Secrets, as documented for the module ceph_kubernetes_secret.
        type: list
        elements: dict
        default: []
  quorum:
    short_description: Tell the supervisor that mons are in quorum
    options:
      daemon_supervisor: *daemon_supervisor
      daemon_cluster: *daemon_cluster
      ceph_admin_host: *ceph_admin_host
      daemon_enabled:
        description: Whether the mons already start at boot. If not, they are enabled now.
        type: bool
        default: true
      daemon_mons:
        description: The mons that are in quorum, each with its name and host.
        type: list
        elements: dict
        default: []
  unmapped:
    short_description: Tell the supervisor that mons were removed from the monmap
    options:
      daemon_supervisor: *daemon_supervisor
      daemon_cluster: *daemon_cluster
      ceph_admin_host: *ceph_admin_host
      daemon_mons:
        description: The removed mons, each with its name.
        type: list
        elements: dict
        default: []
  cleanup:
    short_description: Remove what is left of a deleted cluster from a host
    options:
      daemon_supervisor: *daemon_supervisor
      daemon_cluster: *daemon_cluster
      ceph_admin_host: *ceph_admin_host
      daemon_fsid: *daemon_fsid
      daemon_data_removed:
        description: Whether to remove its data too.
        type: bool
        default: false
      daemon_removed:
        description: Daemons of this host whose data is removed, each with type and id.
        type: list
        elements: dict
        default: []
