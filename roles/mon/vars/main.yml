---
# All mons with their addresses, those of this host, and those that this run handles on this host.
_mon_members: "{{ _cluster_mons | ceph_orchestrator.ceph.addressed(daemon_addresses.mons | default({})) }}"
_mon_here: "{{ _mon_members | selectattr('host', 'eq', inventory_hostname) | list }}"
_mon_daemons: "{{ mon_daemons | default([] if ceph_targets is defined else _mon_here) }}"

# This list includes hosts that fail later, because the identity must be the same from the first task to the last.
_mon_reports: "{{ ansible_play_hosts_all | map('extract', hostvars) | map(attribute='daemon_identity', default={}) }}"
# The identity is read separately on the admin host only if that host is not in the play.
_mon_identity: >-
  {{ (ansible_play_hosts_all + [_cluster_quorum_host]) | zip(_mon_reports + [daemon_admin_identity | default({})])
     | ceph_orchestrator.ceph.mon_identity(
         _cluster_mons, _mon_given_identity, new=mon_new_cluster | default(none),
         despite=none if ceph_targets is defined else mon_new_cluster_despite) }}
_mon_given_identity:
  fsid: "{{ ceph_fsid | default('') }}"
  mon_key: "{{ ceph_mon_key | default('') }}"
  admin_key: "{{ ceph_admin_key | default('') }}"

# Only a new cluster gets the initial settings. Later runs do not remove them.
_mon_first_settings: >-
  {{ (mon_initial_settings if _mon_identity.new else []) | ceph_orchestrator.ceph.owned_by_nobody }}
_mon_settings: "{{ _mon_first_settings + config_settings | default([]) }}"

# Mons to make on this host, and the monmap with which they start.
_mon_missing: "{{ _mon_daemons | map(attribute='id') | difference(daemon_identity.mons | map(attribute='id')) }}"
_mon_joining: "{{ not _mon_identity.new and _mon_missing | length > 0 }}"
_mon_monmap: "{{ (_mon_current_monmap.mons | ceph_orchestrator.ceph.mon_members) if _mon_joining else _mon_members }}"

_mon_conf:
  global:
    fsid: "{{ _mon_identity.fsid }}"
    mon_host: "{{ _mon_members | ceph_orchestrator.ceph.mon_host }}"
    public_network: "{{ ceph_public_network | default('') }}"
    cluster_network: "{{ ceph_cluster_network | default('') }}"

_mon_names: "{{ _mon_daemons | ceph_orchestrator.ceph.daemon_descriptions({'type': 'mon'}) }}"
_mon_restarted: "{{ _mon_names | selectattr('id', 'in', mon_restarts) | list }}"
# The mons that this run handles. The plan may have further mons on the same hosts, for a later run.
_mon_planned: "{{ ansible_play_hosts | map('extract', hostvars) | map(attribute='mon_daemons', default=[]) | flatten }}"
_mon_handled: "{{ (_mon_planned if ceph_targets is defined else _cluster_mons) | map(attribute='id') | list }}"
_mon_present: >-
  {{ _mon_members | selectattr('host', 'in', ansible_play_hosts) | selectattr('name', 'in', _mon_handled) | list }}
# If a mon with new addresses is not in quorum yet, the next run notices it.
_mon_awaited: "{{ _mon_present | map(attribute='name') | difference(_mon_monmap_change.outside | default([])) }}"
# The mons that have not joined the quorum in time.
_mon_outside_ids: "{{ _mon_ready.missing | map('regex_replace', '^mon[.]', '') }}"
_mon_outside: "{{ _mon_names | selectattr('id', 'in', _mon_outside_ids) | list }}"
_mon_addressed: >-
  {{ _mon_daemons | ceph_orchestrator.ceph.with_addrs
     | ceph_orchestrator.ceph.addressed(daemon_addresses.mons | default({})) }}

# A template for a mon that is removed. `{id}` and `{data}` are replaced by its values.
_mon_absent:
  type: mon
  id: "{id}"
  data: "{data}"
  state: absent
  data_dir: /var/lib/ceph/mon/ceph-{id}
  settings: {public_addr: "", public_addrv: ""}
_mon_keyrings:
  - {entity: mon., path: /etc/ceph/ceph.mon.keyring, key: "", state: absent}
  - {entity: client.admin, path: /etc/ceph/ceph.client.admin.keyring, key: "", state: absent}
