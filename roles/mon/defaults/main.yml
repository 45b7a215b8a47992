---
# Made from meta/argument_specs.yml by `make reference`.

# Seconds to wait for the quorum.
mon_quorum_timeout: 120

# Mons whose addresses in the monmap are changed to those in ceph_mons. Each then restarts by itself. All other mons
# must be in quorum.
mon_readdressed: []

# Mons to restart although nothing about them changed. A mon that has not been restarted since another mon got new
# addresses may keep that mon out of quorum.
mon_restarts: []

# Mons that this run restarts. The role first waits until each can stop without the loss of quorum.
mon_need_consent: []

# The initial settings of a new cluster. They are applied before those in config_settings.
mon_initial_settings:
  - {"section": "global", "name": "auth_allow_insecure_global_id_reclaim", "value": "false"}
  - {"section": "global", "name": "mon_allow_pool_delete", "value": "true"}
  - {"section": "global", "name": "mon_allow_pool_size_one", "value": "true"}

# The fsids of other clusters on the hosts that must not prevent the creation of a new cluster.
# Otherwise no cluster is created on hosts with another cluster's OSDs, or with daemons of cephadm, Rook or ceph-ansible
# (in containers).
mon_new_cluster_despite: []

# Ceph users that a new cluster has by default, and that the role removes.
# They are not removed from an existing cluster.
mon_removed_users:
  - "client.bootstrap-mds"
  - "client.bootstrap-mgr"
  - "client.bootstrap-osd"
  - "client.bootstrap-rbd"
  - "client.bootstrap-rbd-mirror"
  - "client.bootstrap-rgw"
  - "client.ceph-orchestrator-osd"

# The mons of this host to remove.
mon_removed: []

# Mons to remove from the monmap first.
mon_unmapped: []

# Whether to remove the cluster's keys from this host, because it no longer has a mon.
mon_keys_removed: false
