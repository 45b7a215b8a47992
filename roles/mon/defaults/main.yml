---
# Options of the role. Others come from the inventory (see meta/argument_specs.yml).

# Seconds to wait for the quorum.
mon_quorum_timeout: 120

# Mons in the monmap that get their addresses from `ceph_mons`, one at a time.
mon_readdressed: []

# Mons to restart although nothing about them changed, because they keep another mon out of quorum.
mon_restarts: []

# Mons that this run restarts. It first waits until the quorum can do without each.
mon_need_consent: []

# First settings of a new cluster, made before `config_settings`. Later runs don't restore them.
mon_initial_settings:
  - {section: global, name: auth_allow_insecure_global_id_reclaim, value: "false"}
  - {section: global, name: mon_allow_pool_delete, value: "true"}
  - {section: global, name: mon_allow_pool_size_one, value: "true"}

# Users that Ceph makes with a new cluster. Nobody needs them, and their keys can make daemons, so they are removed.
# In an existing cluster they stay, because somebody may use them.
mon_removed_users:
  - client.bootstrap-mds
  - client.bootstrap-mgr
  - client.bootstrap-osd
  - client.bootstrap-rbd
  - client.bootstrap-rbd-mirror
  - client.bootstrap-rgw
  - client.ceph-orchestrator-osd

# The fsids of other clusters on the hosts. A new cluster is made although they are there.
mon_new_cluster_despite: []

# Mons of this host to remove, mons to remove from the monmap first, and whether to remove the cluster's keys.
mon_removed: []
mon_unmapped: []
mon_keys_removed: false
