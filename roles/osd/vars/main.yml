---
# If the supervisor gave the mons their addresses, only the cluster knows them.
_osd_monmap_mons: "{{ _osd_cluster.mons | default([]) | ceph_orchestrator.ceph.mon_members }}"
_osd_mons: >-
  {{ _cluster_mons
     | ceph_orchestrator.ceph.addressed(dict(_osd_monmap_mons | map(attribute='id') | zip(_osd_monmap_mons))) }}

_osd_fsid: "{{ ceph_fsid | default(_osd_cluster.fsid, true) }}"
_osd_conf:
  global:
    fsid: "{{ _osd_fsid }}"
    mon_host: "{{ _osd_mons | ceph_orchestrator.ceph.mon_host }}"
    public_network: "{{ ceph_public_network | default('') }}"
    cluster_network: "{{ ceph_cluster_network | default('') }}"
  osd:
    crush_location: "{{ osd_crush_location | default('') | ceph_orchestrator.ceph.crush_location }}"
# Ceph's default CRUSH location. It is not written into ceph.conf, where it would override a location from the
# configuration database or from a location hook.
_osd_default_location: "root=default host={{ inventory_hostname_short }}"

# Whether any host of the play may have a device to prepare.
_osd_scans: "{{ ansible_play_hosts | map('extract', hostvars, '_osd_scan') }}"
_osd_blank: "{{ _osd_scans | map(attribute='blank', default=[]) | flatten }}"
_osd_listed: "{{ ansible_play_hosts | map('extract', hostvars) | map(attribute='osd_devices', default=[]) | flatten }}"
_osd_unfinished: "{{ _osd_scans | map(attribute='unfinished', default=[]) | flatten }}"
_osd_any_blank: "{{ ((_osd_blank + _osd_unfinished) if osd_look_first else _osd_listed) | length > 0 }}"

# The OSDs on the host after the preparation, and what to do with them.
_osd_result: >-
  {{ {'osds': osd_claimed, 'refused': []} if osd_claimed else _osd_made if _osd_made.osds is defined else _osd_scan }}
# Sorts the OSDs into lists such as `run`, `stopped` and `restarted`; see the filter `osd_work`.
_osd_work: >-
  {{ _osd_result.osds | ceph_orchestrator.ceph.classed(osd_resources, osd_known_classes)
     | ceph_orchestrator.ceph.osd_work(
         ignored=osd_ignored_uuids, restarts=osd_restarts, rekeyed=osd_rekeyed, renewed=osd_renewed,
         unknown=_osd_stopped_check.unknown_osds | default([]), kept=daemon_kept.daemons | default([])) }}
# The OSDs that must come up. One that was restarted counts only after a new boot.
_osd_awaited: >-
  {{ _osd_work.run | ceph_orchestrator.ceph.booting(_osd_work.restarted, _osd_ok_to_stop.booted | default({})) }}
# What the OSDs still lack after the wait; see the filter `osd_outcome`.
_osd_outcome: >-
  {{ _osd_work | ceph_orchestrator.ceph.osd_outcome(
       mapped=_osd_ready.osds | default([]), class_update=osd_class_update,
       missing=[] if ansible_check_mode else _osd_ready.missing | default([]), why=daemon_explained.text | default(''),
       refused=_osd_result.refused if osd_refused_is_failure else []) }}

# Ceph is asked once about the restarts on all hosts of the play.
_osd_restarts: >-
  {{ ansible_play_hosts | map('extract', hostvars) | map(attribute='osd_restarts', default=[]) | flatten }}

# This user may make an OSD but not remove one. After a failure ceph-volume would remove the new OSD's number from
# the map, and then wipe any device of this host that has this number in its label, even another cluster's. Without
# the right to remove the number, it stops before it wipes.
# If the user existed before, it gets its former caps back after the OSDs are made.
_osd_bootstrap:
  entity: client.bootstrap-osd
  temporary: true
  caps: {mon: 'allow r, allow command "osd new"'}

# This user is for the module ceph_osd only, not for ceph-volume. It removes failed new OSDs by their uuid. Ceph refuses
# that for any OSD that has ever run.
_osd_cleaner:
  entity: client.ceph-orchestrator-osd
  caps: {mon: 'allow r, allow command "osd purge-new"'}
_osd_users: ["{{ _osd_bootstrap.entity }}", "{{ _osd_cleaner.entity }}"]

# OSDs whose key was changed in Ceph. Their caps stay.
_osd_user:
  entity: osd.{id}
  caps: {mon: allow profile osd, mgr: allow profile osd, osd: allow *}
  keep_caps: true
_osd_keyring: {entity: "osd.{id}", path: "/var/lib/ceph/osd/ceph-{id}/keyring"}
_osd_kept_keyring: {entity: "osd.{id}", path: "/var/lib/ceph/osd/ceph-{id}/keyring.{uuid}"}

# Templates for the arguments of modules.
# The filter `filled` replaces each `{name}` by the value of that field in an entry.
_osd_class: {id: "{id}", device_class: "{device_class}"}
_osd_weight: {id: "{id}", initial_weight: "{initial_weight}", primary_affinity: "{primary_affinity}"}
_osd_wait_template: {id: "{id}", uuid: "{uuid}", path: "{path}", joined: "{new}", booted_after: "{booted_after}"}

# One description for all OSDs of a host. `{id}`, `{uuid}` and `{path}` are replaced by each OSD's own values.
_osd_activate: /usr/local/libexec/ceph-orchestrator/ceph-osd-activate
_osd_description:
  type: osd
  record: "{{ osd_record }}"
  data_dir: /var/lib/ceph/osd/ceph-{id}
  restart: "{restart}"
  restart_on: "{{ osd_restart_on }}"
  about:
    uuid: "{uuid}"
    path: "{path}"
    mode: "{mode}"
    metadata_device: "{metadata_device}"
    wal_device: "{wal_device}"
    encrypted: "{encrypted}"
    device_class: "{device_class}"
    device_type: "{device_type}"
  before_start:
    - argv: ["{{ _osd_activate }}", "--id={id}", "--uuid={uuid}", "--fsid={{ _osd_fsid }}", "--hint={path}"]
      creates: /var/lib/ceph/osd/ceph-{id}/keyring

_osd_absent: {type: osd, id: "{id}", data: "{data}", state: absent, data_dir: "/var/lib/ceph/osd/ceph-{id}"}
