---
argument_specs:
  main:
    short_description: Run the mgrs of a Ceph cluster with their modules
    description:
      - Creates the users and keyrings of the mgrs, turns modules on and off, runs the mgrs, and waits until one is
        active and the others are standbys. Modules are turned on before the first mgr starts, so that it needs no
        restart. Existing users get the right caps and keep their keys. Without a quorum the role fails before it
        changes anything.
      - The dashboard gets an administrator, and a certificate if it has none. Without a given password the role creates
        a random one on the host. To read it, run C(ceph config-key get ceph-orchestrator/dashboard).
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
      mgr_daemons:
        description:
          - The mgrs of this host. By default the host keeps its existing mgrs. If it has none, it gets one with an
            unused name.
        type: list
        elements: dict
        options:
          id:
            description: The mgr's id.
            type: str
            required: true
          record:
            description: A hash of the desired configuration. It is stored on deployment, so that later runs can detect
              changes.
            type: str
          resources:
            description: Its resource limits, as documented for the module ceph_systemd_daemon.
            type: dict
      mgr_modules:
        description: Mgr modules. Modules that are not listed are not changed.
        type: list
        elements: dict
        default:
          - {name: prometheus, enabled: true}
        options:
          name:
            description: The module.
            type: str
            required: true
          enabled:
            description: Whether it is on.
            type: bool
            default: true
          serves:
            description:
              - The URL on which the module must listen (I(port), I(scheme), I(path)). If it listens elsewhere, it is
                restarted.
            type: dict
          released:
            description: Whether to stop managing the module afterwards. Its saved original state is then deleted.
            type: bool
          force:
            description: Whether to turn it on although the running mgrs do not know it yet.
            type: bool
      mgr_ports:
        description:
          - Ports of the dashboard and the metrics to open, such as C(9283/tcp).
          - They are opened only if C(ceph_firewall) is C(managed).
        type: list
        elements: str
        default: []
      mgr_active_timeout:
        description: Seconds to wait for the mgrs of these hosts. With 0 the role does not wait.
        type: int
        default: 120
      mgr_dashboard:
        description:
          - Settings for the dashboard after its module is on. An empty value changes nothing.
        type: dict
        default: {}
        options:
          certificate:
            description: Whether it needs a certificate. Only I(chain) replaces an existing one.
            type: bool
            default: true
          chain:
            description: The I(name) and I(key) of its certificate in O(ceph_secrets).
            type: dict
          private_key:
            description: The same for the key of that certificate.
            type: dict
          password:
            description: The I(name) and I(key) of the admin's password in O(ceph_secrets).
            type: dict
      ceph_secrets:
        description: Secrets by name and key, as in Kubernetes. Keep them in an encrypted file (Ansible Vault).
        type: dict
  absent:
    short_description: Remove mgrs
    description:
      - Removes their users, stops and disables them, and removes their files.
    options:
      ceph_fsid:
        description: The cluster's fsid. A daemon of another cluster is refused.
        type: str
      ceph_mons: *ceph_mons
      ceph_admin_host: *ceph_admin_host
      mgr_removed:
        description: The mgrs of this host to remove.
        type: list
        elements: dict
        default: []
        options:
          id:
            description: The mgr's id.
            type: str
            required: true
          data:
            description: V(keep) leaves its data directory, V(aside) renames it within its parent folder, and V(delete)
              deletes it.
            type: str
            choices: [keep, aside, delete]
            default: keep
      mgr_removed_users:
        description: Users to remove from the cluster, such as C(mgr.b).
        type: list
        elements: str
        default: []
