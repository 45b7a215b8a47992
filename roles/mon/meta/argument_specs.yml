---
argument_specs:
  main:
    short_description: Create the fsid and keys of a Ceph cluster, and run its mons
    description:
      - Finds out to which cluster the mon hosts belong, creates missing mons, and waits until they are in quorum.
      - The role creates a new cluster only if all its mon hosts answer and none of them has data of an existing
        cluster.
      - The new identity (fsid and keys) is written to all hosts before the first mon is created. An interrupted run
        therefore continues with the same identity.
      - All mons of a new cluster start with the complete monmap, and form their quorum at once.
      - A mon that joins an existing cluster starts with that cluster's current monmap. This map does not list the new
        mon, so the mon can never start a cluster of its own.
      - If a host belongs to another cluster, the role fails, names both fsids and the path, and removes nothing.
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
          heard:
            description: The addresses on which it listens now, for ceph.conf. Set this if it does not listen on all of
              I(addrs) yet.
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
      ceph_mon_key:
        description:
          - The mons' key for a new cluster. A key that already exists on a host takes precedence. If there is neither,
            a key is generated.
        type: str
        no_log: true
      ceph_admin_key:
        description:
          - The key of client.admin for a new cluster. A key that already exists on a host takes precedence. If there is
            neither, a key is generated.
        type: str
        no_log: true
      mon_daemons:
        description: The mons of this host. By default these are the mons in ceph_mons with this host.
        type: list
        elements: dict
        options:
          id:
            description: The mon's id.
            type: str
            required: true
          address:
            description: Its IP address.
            type: str
            required: true
          addrs:
            description: All its addresses in Ceph's own form.
            type: str
          record:
            description: A hash of the desired configuration. It is stored on deployment, so that later runs can detect
              changes.
            type: str
          resources:
            description: Its resource limits, as documented for the module ceph_systemd_daemon.
            type: dict
          environment:
            description: Variables for its process. In a stretch cluster, C(CEPH_ARGS) has its location.
            type: dict
      mon_new_cluster:
        description:
          - Whether the mons form a new cluster. This fails if one of them has been in a quorum.
          - By default they form a new cluster if none of them has been in a quorum.
        type: bool
      mon_quorum_timeout:
        description: Seconds to wait for the quorum.
        type: int
        default: 120
      mon_readdressed:
        description:
          - Mons whose addresses in the monmap are changed to those in ceph_mons. Each then restarts by itself. All
            other mons must be in quorum.
        type: list
        elements: str
        default: []
      mon_restarts:
        description:
          - Mons to restart although nothing about them changed. A mon that has not been restarted since another
            mon got new addresses may keep that mon out of quorum.
        type: list
        elements: str
        default: []
      mon_need_consent:
        description: Mons that this run restarts. The role first waits until each can stop without the loss of quorum.
        type: list
        elements: str
        default: []
      mon_initial_settings:
        description: The initial settings of a new cluster. They are applied before those in config_settings.
        type: list
        elements: dict
        default:
          - {section: global, name: auth_allow_insecure_global_id_reclaim, value: "false"}
          - {section: global, name: mon_allow_pool_delete, value: "true"}
          - {section: global, name: mon_allow_pool_size_one, value: "true"}
        options:
          section:
            description: The daemons to which it applies.
            type: str
            required: true
          name:
            description: The option.
            type: str
            required: true
          value:
            description: The value.
            type: raw
            required: true
      mon_new_cluster_despite:
        description:
          - The fsids of other clusters on the hosts that must not prevent the creation of a new cluster.
          - Otherwise no cluster is created on hosts with another cluster's OSDs, or with daemons of cephadm, Rook or
            ceph-ansible (in containers).
        type: list
        elements: str
        default: []
      mon_removed_users:
        description:
          - Ceph users that a new cluster has by default, and that the role removes.
          - They are not removed from an existing cluster.
        type: list
        elements: str
        default:
          - client.bootstrap-mds
          - client.bootstrap-mgr
          - client.bootstrap-osd
          - client.bootstrap-rbd
          - client.bootstrap-rbd-mirror
          - client.bootstrap-rgw
          - client.ceph-orchestrator-osd
      config_settings:
        description: More settings for the cluster, as for the role config.
        type: list
        elements: dict
      config_muted:
        description: Codes of health checks to mute, as for the role config.
        type: list
        elements: str
      config_full_ratios:
        description: The ratios at which OSDs count as full, as for the role config.
        type: dict
  absent:
    short_description: Remove mons
    description:
      - Removes mons from the monmap, then stops and disables them, and removes their files.
      - Refuses a removal that would break the quorum, or that would leave fewer than two mons.
    options:
      ceph_fsid:
        description: The cluster's fsid. A daemon of another cluster is refused.
        type: str
      ceph_mons: *ceph_mons
      ceph_admin_host: *ceph_admin_host
      mon_removed:
        description: The mons of this host to remove.
        type: list
        elements: dict
        default: []
        options:
          id:
            description: The mon's id.
            type: str
            required: true
          data:
            description: V(keep) leaves its data directory, V(aside) renames it within its parent folder, and V(delete)
              deletes it.
            type: str
            choices: [keep, aside, delete]
            default: keep
      mon_unmapped:
        description: Mons to remove from the monmap first.
        type: list
        elements: str
        default: []
      mon_keys_removed:
        description: Whether to remove the cluster's keys from this host, because it no longer has a mon.
        type: bool
        default: false
