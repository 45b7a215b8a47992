---
# All present and new mons of the cluster. By default those of the monmap, and one for each new host of the group.
_mon_given: "{{ ceph_mons | default(daemon_members.mons) | ceph_orchestrator.ceph.mon_members }}"
_mon_members: "{{ _mon_given | ceph_orchestrator.ceph.addressed(daemon_addresses.mons | default({})) }}"
_mon_here: "{{ _mon_members | selectattr('host', 'eq', inventory_hostname) | list }}"
_mon_daemons: "{{ mon_daemons | default([] if ceph_targets is defined else _mon_here) }}"
_mon_admin_host: >-
  {{ ceph_admin_host | default(ceph_mons[0].host) | default(daemon_members.admin_host) | default(groups.mons[0]) }}

# The hosts' first answers. The admin host comes last if it is not in the play. A host that fails later stays in this
# list, because the identity must be the same from the first task to the last.
_mon_answers: >-
  {{ ansible_play_hosts_all | zip(ansible_play_hosts_all | map('extract', hostvars))
     | selectattr('1.daemon_identity', 'defined') | selectattr('1.daemon_identity.mons', 'defined') }}
_mon_admin_answers: "{{ [daemon_admin_identity] if daemon_admin_identity.mons is defined else [] }}"
_mon_reports: "{{ (_mon_answers | map(attribute='1.daemon_identity') | list) + _mon_admin_answers }}"
_mon_reporters: >-
  {{ (_mon_answers | map('first') | list) + ([_mon_admin_host] if _mon_admin_answers else []) }}

# A cluster is new if none of its mons was ever in quorum.
_mon_formed: "{{ _mon_reports | selectattr('formed') | length > 0 }}"
_mon_new: "{{ mon_new_cluster | default(not _mon_formed) }}"
_mon_first_settings: "{{ (mon_initial_settings if _mon_new else []) | ceph_orchestrator.ceph.owned_by_nobody }}"
_mon_settings: "{{ _mon_first_settings + config_settings | default([]) }}"
_mon_silent: "{{ _mon_members | map(attribute='host') | difference(_mon_reporters) }}"

# The identity comes from a host, or else from the given options. If neither has one, a new one is made.
_mon_offer: "{{ _mon_reports[0].offer }}"
_mon_held_fsid: "{{ _mon_reports | map(attribute='fsid') | select | first | default('') }}"
_mon_fsid: "{{ ceph_fsid | default(_mon_held_fsid, true) | default(_mon_offer.fsid, true) | lower }}"
_mon_ours: "{{ _mon_reports | selectattr('fsid', 'eq', _mon_fsid) }}"
_mon_known_mon_key: >-
  {{ _mon_ours | map(attribute='mon_key') | select | first | default(ceph_mon_key | default(''), true) }}
_mon_known_admin_key: >-
  {{ _mon_ours | map(attribute='admin_key') | select | first | default(ceph_admin_key | default(''), true) }}
_mon_osds: "{{ _mon_fsid in (_mon_reports | map(attribute='osd_fsids') | flatten) }}"

# Other clusters on the hosts of a new one. The orchestrator has already asked the user about them.
_mon_others: >-
  {{ ((_mon_reports | map(attribute='other_clusters', default=[]) | flatten)
      + ([] if _mon_held_fsid else _mon_reports | map(attribute='osd_fsids') | flatten))
     | unique | difference(mon_new_cluster_despite)
     if _mon_new and ceph_targets is not defined else [] }}

# The reasons why the mons must not be set up.
_mon_problems: >-
  {{ [
    '' if ansible_version.full is version('2.16', '>=') else
    'ansible-core 2.16 or newer is needed, this is ' ~ ansible_version.full,
    '' if _mon_members else
    'no mons are named: fill the group mons, or set ceph_mons',
    '' if not _mon_new or not _mon_formed else
    'refused to make a new cluster: a mon here has been in the quorum of the cluster ' ~ _mon_held_fsid,
    '' if not _mon_new or not _mon_silent else
    'cluster state unknown: a new cluster needs an answer from all its mon hosts, and these gave none: '
    ~ _mon_silent | join(', '),
    '' if not _mon_new or _mon_known_mon_key or not _mon_osds else
    'OSDs of the cluster ' ~ _mon_fsid ~ ' are on these hosts, but not its mons: refused to make new keys for it',
    '' if not _mon_others else
    'another Ceph cluster is on these hosts: ' ~ _mon_others | join(', ')
    ~ '. To make a new one anyway, list it in mon_new_cluster_despite',
    '' if _mon_new or (_mon_known_mon_key and _mon_known_admin_key) else
    'no mon host that answered has the keys of the cluster ' ~ _mon_fsid
  ] | select }}

# Mons to make on this host, and the monmap with which they start.
_mon_missing: "{{ _mon_daemons | map(attribute='id') | difference(daemon_identity.mons | map(attribute='id')) }}"
_mon_joining: "{{ not _mon_new and _mon_missing | length > 0 }}"
_mon_seed: >-
  {{ _mon_reporters | zip(_mon_reports) | selectattr('1.formed') | map('first') | first | default(_mon_admin_host) }}
_mon_monmap: "{{ (_mon_seen.mons | ceph_orchestrator.ceph.mon_members) if _mon_joining else _mon_members }}"

_mon_conf:
  global:
    fsid: "{{ _mon_fsid }}"
    mon_host: "{{ _mon_members | ceph_orchestrator.ceph.mon_host }}"
    public_network: "{{ ceph_public_network | default('') }}"
    cluster_network: "{{ ceph_cluster_network | default('') }}"

# One description for all mons of a host. `{id}` and `{addrs}` are replaced by each mon's own values.
_mon_description:
  type: mon
  data_dir: /var/lib/ceph/mon/ceph-{id}
  settings:
    public_addrv: "{addrs}"
  init:
    - argv: >-
        {{ ['monmaptool', '--create', '--clobber', '--fsid', _mon_fsid]
           + (_mon_monmap | ceph_orchestrator.ceph.monmap_arguments)
           + ['/run/ceph-mon.{id}.monmap'] }}
      creates: /var/lib/ceph/mon/ceph-{id}/store.db
    - argv: "{{ '/run/ceph-mon.{id}.monmap' | ceph_orchestrator.ceph.lowest_rank_last('{id}') }}"
      creates: /var/lib/ceph/mon/ceph-{id}/store.db
    - argv:
        - ceph-mon
        - --mkfs
        - --id={id}
        - --fsid={{ _mon_fsid }}
        - --monmap=/run/ceph-mon.{id}.monmap
        - --keyring=/etc/ceph/ceph.mon.keyring
        - --mon-data=/var/lib/ceph/mon/ceph-{id}/.mkfs
        # This runs as root and would make a log file to which the mon itself cannot write.
        - --log-to-file=false
      creates: /var/lib/ceph/mon/ceph-{id}/store.db
      staging: /var/lib/ceph/mon/ceph-{id}/.mkfs
    - argv:
        - install
        - --owner=ceph
        - --group=ceph
        - --mode=0600
        - /etc/ceph/ceph.mon.keyring
        - /var/lib/ceph/mon/ceph-{id}/keyring
      creates: /var/lib/ceph/mon/ceph-{id}/keyring

_mon_restarted: "{{ _mon_instances | selectattr('id', 'in', mon_restarts) | list }}"
# The mons of this run. A plan may have more mons on the same hosts for later.
_mon_handled: >-
  {{ (ansible_play_hosts | map('extract', hostvars) | selectattr('mon_daemons', 'defined')
      | map(attribute='mon_daemons') | flatten | map(attribute='id') | list)
     if ceph_targets is defined else (_mon_members | map(attribute='name') | list) }}
_mon_present: >-
  {{ _mon_members | selectattr('host', 'in', ansible_play_hosts) | selectattr('name', 'in', _mon_handled) | list }}
# If a mon with new addresses is not in quorum yet, the next run notices it.
_mon_awaited: "{{ _mon_present | map(attribute='name') | difference(_mon_spoken.outside | default([])) }}"
_mon_outside_ids: "{{ _mon_ready.missing | map('regex_replace', '^mon\\.', '') }}"
_mon_outside: "{{ _mon_instances | selectattr('id', 'in', _mon_outside_ids) | list }}"
_mon_instances: >-
  {{ _mon_daemons | ceph_orchestrator.ceph.with_addrs
     | ceph_orchestrator.ceph.addressed(daemon_addresses.mons | default({}))
     | ceph_orchestrator.ceph.daemon_descriptions(_mon_description) }}
# The ports in the mons' addresses. A second mon on a host does not have the usual ones.
_mon_ports: >-
  {{ _mon_daemons | map(attribute='addrs', default='') | join(',')
     | regex_findall('v[12]:[^,]{1,255}:([0-9]+)') | product(['/tcp']) | map('join') | list }}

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
