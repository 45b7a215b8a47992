---
# `ceph_targets` is defined only if the orchestrator runs the role.
# The filters in this file:
# - `addressed` fills in missing addresses from `daemon_addresses`, which has those that Kubernetes gave the mons.
# - `mon_members` and `with_addrs` give each mon its address vector `addrs`, and `mon_host` joins these vectors.
# - `daemon_descriptions` and `filled` copy a template for each mon, and replace each `{field}` by the mon's value.

# All mons of the cluster, those of this host, and those that this run handles on this host.
_mon_members: "{{ _cluster_mons | ceph_orchestrator.ceph.addressed(daemon_addresses.mons | default({})) }}"
_mon_members_on_host: "{{ _mon_members | selectattr('host', 'eq', inventory_hostname) | list }}"
_mon_daemons: "{{ mon_daemons | default([] if ceph_targets is defined else _mon_members_on_host) }}"

# The identity is the cluster's fsid and the keys of mon. and client.admin. Each host reports what it has of it. This
# list includes hosts that fail later, because the identity must be the same from the first task to the last.
_mon_identity_reports: >-
  {{ ansible_play_hosts_all | map('extract', hostvars) | map(attribute='daemon_identity', default={}) }}
# The filter `mon_identity` takes pairs of host and report, and returns `fsid`, `mon_key`, `admin_key`, whether the
# cluster is `new`, and the `problems` that must stop the role. `despite` lists other clusters on the hosts that are no
# problem. The admin host has a separate report only if it is not in the play.
_mon_identity: >-
  {{ (ansible_play_hosts_all + [_cluster_quorum_host])
     | zip(_mon_identity_reports + [daemon_admin_identity | default({})])
     | ceph_orchestrator.ceph.mon_identity(
         _cluster_mons, _mon_given_identity, new=mon_new_cluster | default(none),
         despite=none if ceph_targets is defined else mon_new_cluster_despite) }}
_mon_given_identity:
  fsid: "{{ ceph_fsid | default('') }}"
  mon_key: "{{ ceph_mon_key | default('') }}"
  admin_key: "{{ ceph_admin_key | default('') }}"

# Only a new cluster gets the initial settings. The filter `owned_by_nobody` marks them as unmanaged, so that later runs
# do not remove them.
_mon_first_settings: >-
  {{ (mon_initial_settings if _mon_identity.new else []) | ceph_orchestrator.ceph.owned_by_nobody }}
_mon_settings: "{{ _mon_first_settings + config_settings | default([]) }}"

# The mons to create on this host. They start with the cluster's current monmap if they join an existing cluster, or
# else with a monmap of all mons.
_mon_ids_to_create: "{{ _mon_daemons | map(attribute='id') | difference(daemon_identity.mons | map(attribute='id')) }}"
_mon_joins_existing_cluster: "{{ not _mon_identity.new and _mon_ids_to_create | length > 0 }}"
_mon_monmap: >-
  {{ (_mon_current_monmap.mons | ceph_orchestrator.ceph.mon_members) if _mon_joins_existing_cluster else _mon_members }}

# What the host needs in ceph.conf.
_mon_conf:
  global:
    fsid: "{{ _mon_identity.fsid }}"
    mon_host: "{{ _mon_members | ceph_orchestrator.ceph.mon_host }}"
    public_network: "{{ ceph_public_network | default('') }}"
    cluster_network: "{{ ceph_cluster_network | default('') }}"

# The type and id of this host's mons, and of those among them that must restart.
_mon_names: "{{ _mon_daemons | ceph_orchestrator.ceph.daemon_descriptions({'type': 'mon'}) }}"
_mon_to_restart: "{{ _mon_names | selectattr('id', 'in', mon_restarts) | list }}"
# The mons that this run handles on all hosts of the play. The plan may have further mons on the same hosts, for a later
# run.
_mon_daemons_of_all_hosts: >-
  {{ ansible_play_hosts | map('extract', hostvars) | map(attribute='mon_daemons', default=[]) | flatten }}
_mon_handled_ids: >-
  {{ (_mon_daemons_of_all_hosts if ceph_targets is defined else _cluster_mons) | map(attribute='id') | list }}
_mon_handled: >-
  {{ _mon_members | selectattr('host', 'in', ansible_play_hosts) | selectattr('name', 'in', _mon_handled_ids) | list }}
# The role waits for these to join the quorum. It leaves out mons that just got new addresses and are still `outside`
# the quorum: the next run notices those.
_mon_expected_in_quorum: >-
  {{ _mon_handled | map(attribute='name') | difference(_mon_monmap_change.outside | default([])) }}
# The mons that have not joined the quorum in time.
_mon_out_of_quorum_ids: "{{ _mon_wait_result.missing | map('regex_replace', '^mon[.]', '') }}"
_mon_out_of_quorum: "{{ _mon_names | selectattr('id', 'in', _mon_out_of_quorum_ids) | list }}"
# This host's mons with their addresses.
_mon_daemons_with_addresses: >-
  {{ _mon_daemons | ceph_orchestrator.ceph.with_addrs
     | ceph_orchestrator.ceph.addressed(daemon_addresses.mons | default({})) }}

# The template for a mon that is removed. `{data}` says what happens to its store: keep, aside (rename) or delete.
_mon_absent:
  type: mon
  id: "{id}"
  data: "{data}"
  state: absent
  data_dir: /var/lib/ceph/mon/ceph-{id}
  settings: {public_addr: "", public_addrv: ""}
# The keyrings to remove from a host that no longer has a mon.
_mon_absent_keyrings:
  - {entity: mon., path: /etc/ceph/ceph.mon.keyring, key: "", state: absent}
  - {entity: client.admin, path: /etc/ceph/ceph.client.admin.keyring, key: "", state: absent}
