---
argument_specs:
  main:
    short_description: Run the gateways of object stores
    description:
      - Creates the users and keyrings of the gateways that serve object stores (RGW), runs them, and waits until they
        serve. Existing users get the right caps and keep their keys. The role C(object_stores) creates the stores
        first. It removes the gateways that C(rgw_removed) names.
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
      ceph_secrets:
        description: The contents of I(given_files), by name and key.
        type: dict
      rgw_daemons:
        description: The gateways of this host.
        type: list
        elements: dict
        default: []
        options:
          id:
            description: The gateway's id, such as C(objects.a).
            type: str
            required: true
          settings:
            description: Its options for ceph.conf. If they change, it is restarted.
            type: dict
            required: true
          port:
            description: The port on which it serves. It is opened in a managed firewall.
            type: int
          more_ports:
            description: Its other ports, such as that for HTTPS.
            type: list
            elements: int
          record:
            description: A hash of the desired configuration. It is stored on deployment, so that later runs can detect
              changes.
            type: str
          resources:
            description: Its resource limits, as documented for the module ceph_systemd_daemon.
            type: dict
          environment:
            description: Its variables, as documented for the module ceph_systemd_daemon.
            type: dict
          given_files:
            description: Its files from O(ceph_secrets), as documented for the module ceph_systemd_daemon.
            type: dict
          mounts:
            description: Host paths that the gateway sees under another path, as documented for the module
              ceph_systemd_daemon.
            type: dict
          object:
            description:
              - In Kubernetes, the CephObjectStore that owns it, as documented for the module ceph_kubernetes_daemon.
            type: dict
      rgw_settings:
        description: Options in the configuration database for gateways. On hosts, ceph.conf has the options instead.
        type: list
        elements: dict
        default: []
        options:
          section:
            description: The gateway, such as C(client.rgw.objects.a).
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
      rgw_timeout:
        description: Seconds to wait until the gateways serve. With 0 the role does not wait.
        type: int
        default: 120
      rgw_removed:
        description: The gateways of this host to remove, with their users.
        type: list
        elements: dict
        default: []
        options:
          id:
            description: The gateway's id.
            type: str
            required: true
          settings:
            description: Its options in ceph.conf, which are removed.
            type: dict
      rgw_removed_settings:
        description: Options in the configuration database to remove together with these gateways.
        type: list
        elements: dict
        default: []
        options:
          section:
            description: The gateway, such as C(client.rgw.objects.a).
            type: str
            required: true
          name:
            description: The option.
            type: str
            required: true
