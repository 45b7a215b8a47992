---
argument_specs:
  main:
    short_description: Run the mirroring daemons of a Ceph cluster
    description:
      - Runs the daemons that copy images (rbd-mirror) and snapshots of filesystems (cephfs-mirror) between two
        clusters, with their users and keyrings. It does not turn mirroring on for a pool or a filesystem.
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
      mirror_daemons_present:
        description: The daemons of this host.
        type: list
        elements: dict
        default: []
        options:
          type:
            description: The daemon's type.
            type: str
            required: true
            choices: [rbd-mirror, fs-mirror]
          id:
            description: >-
              The daemon's id. Its user is C(client.rbd-mirror.ID) for rbd-mirror, and C(client.ID) for fs-mirror.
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
              - In Kubernetes, the resource that owns it, as documented for the module ceph_kubernetes_daemon.
                C(replicas) is the number of pods.
            type: dict
      mirror_daemons_removed:
        description: The daemons of this host to remove.
        type: list
        elements: dict
        default: []
        options:
          type:
            description: The daemon's type.
            type: str
            required: true
            choices: [rbd-mirror, fs-mirror]
          id:
            description: >-
              The daemon's id. Its user is C(client.rbd-mirror.ID) for rbd-mirror, and C(client.ID) for fs-mirror.
            type: str
            required: true
      mirror_daemons_removed_users:
        description: Users to remove from the cluster, such as C(client.rbd-mirror.b).
        type: list
        elements: str
        default: []
