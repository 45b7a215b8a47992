---
# Tasks register these variables: `_osd_cluster_info`, `_osd_scan` (of the devices), `_osd_prepare_result`,
# `_osd_ok_to_stop`, `_osd_stopped_check` (which stopped OSDs the cluster still has), `daemon_kept` (the start of the
# OSDs) and `_osd_wait_result` (the wait until they are up).
# The filters `filled` and `daemon_descriptions` copy a template for each OSD, and replace each `{field}` in single
# braces by that field of the OSD.

# The mons with their addresses. If Kubernetes chose the addresses, only the monmap has them: `mon_members` reads its
# mons, and `addressed` fills in missing addresses from them.
_osd_monmap_mons: "{{ _osd_cluster_info.mons | default([]) | ceph_orchestrator.ceph.mon_members }}"
_osd_mons: >-
  {{ _cluster_mons
     | ceph_orchestrator.ceph.addressed(dict(_osd_monmap_mons | map(attribute='id') | zip(_osd_monmap_mons))) }}

_osd_fsid: "{{ ceph_fsid | default(_osd_cluster_info.fsid, true) }}"
# What the host needs in ceph.conf. The filter `crush_location` fails on a location that Ceph cannot read.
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

# Whether any host of the play may have a device to prepare. With `osd_look_first` the scans decide: a device counts if
# it is blank or its preparation is unfinished. Otherwise every listed device counts.
_osd_scans: "{{ ansible_play_hosts | map('extract', hostvars, '_osd_scan') }}"
_osd_blank_devices: "{{ _osd_scans | map(attribute='blank', default=[]) | flatten }}"
_osd_listed_devices: >-
  {{ ansible_play_hosts | map('extract', hostvars) | map(attribute='osd_devices', default=[]) | flatten }}
_osd_unfinished_devices: "{{ _osd_scans | map(attribute='unfinished', default=[]) | flatten }}"
_osd_has_device_to_prepare: >-
  {{ ((_osd_blank_devices + _osd_unfinished_devices) if osd_look_first else _osd_listed_devices) | length > 0 }}

# The `osds` of this host and its `refused` devices. They come from the first source that applies: the OSDs on PVCs
# (`osd_claimed`), the preparation if it ran, or the scan.
_osd_result: >-
  {{ {'osds': osd_claimed, 'refused': []} if osd_claimed
     else _osd_prepare_result if _osd_prepare_result.osds is defined else _osd_scan }}
# `classed` adds to each OSD the resource limits of its device class. `osd_work` then sorts the OSDs into lists:
# - `stopped`: they existed before, and do not run. `unknown`: those of them that the cluster no longer has.
# - `run`: all that must run. `weighted`: those of them with an initial weight or a primary affinity.
# - `rekeyed`: their key was changed in Ceph. `told`: those of them that receive it at runtime.
# - `forced`: they restart although their configuration is unchanged. `restarted`: the names of restarted OSDs.
_osd_work: >-
  {{ _osd_result.osds | ceph_orchestrator.ceph.classed(osd_resources, osd_known_classes)
     | ceph_orchestrator.ceph.osd_work(
         ignored=osd_ignored_uuids, restarts=osd_restarts, rekeyed=osd_rekeyed, renewed=osd_renewed,
         unknown=_osd_stopped_check.unknown_osds | default([]), kept=daemon_kept.daemons | default([])) }}
# The OSDs that must come up. `booting` adds `booted_after`, the epoch of a restarted OSD's previous boot, so that only
# a new boot counts.
_osd_must_come_up: >-
  {{ _osd_work.run | ceph_orchestrator.ceph.booting(_osd_work.restarted, _osd_ok_to_stop.booted | default({})) }}
# After the wait, `osd_outcome` lists the OSDs that are still `down`, those whose device class must be set
# (`reclassed`), and all `problems` as messages.
_osd_outcome: >-
  {{ _osd_work | ceph_orchestrator.ceph.osd_outcome(
       mapped=_osd_wait_result.osds | default([]), class_update=osd_class_update,
       missing=[] if ansible_check_mode else _osd_wait_result.missing | default([]),
       why=daemon_explained.text | default(''),
       refused=_osd_result.refused if osd_refused_is_failure else []) }}

# Ceph is asked once about the restarts on all hosts of the play.
_osd_restarts: >-
  {{ ansible_play_hosts | map('extract', hostvars) | map(attribute='osd_restarts', default=[]) | flatten }}

# This user may make an OSD but not remove one. After a failure ceph-volume would remove the new OSD's number from
# the map, and then wipe any device of this host that has this number in its label, even another cluster's. Without
# the right to remove the number, it stops before it wipes.
# If the user existed before, it gets its former caps back after the OSDs are made.
_osd_bootstrap_user:
  entity: client.bootstrap-osd
  temporary: true
  caps: {mon: 'allow r, allow command "osd new"'}

# This user is for the module ceph_osd only, not for ceph-volume. It removes failed new OSDs by their uuid. Ceph refuses
# that for any OSD that has ever run.
_osd_cleanup_user:
  entity: client.ceph-orchestrator-osd
  caps: {mon: 'allow r, allow command "osd purge-new"'}
_osd_users: ["{{ _osd_bootstrap_user.entity }}", "{{ _osd_cleanup_user.entity }}"]

# Templates for an OSD whose key was changed in Ceph: its user, whose caps are not changed, and two keyring files. Each
# start rewrites `keyring` with the old key from the disk's label, and then copies `keyring.{uuid}` over it.
_osd_user:
  entity: osd.{id}
  caps: {mon: allow profile osd, mgr: allow profile osd, osd: allow *}
  keep_caps: true
_osd_keyring: {entity: "osd.{id}", path: "/var/lib/ceph/osd/ceph-{id}/keyring"}
_osd_persistent_keyring: {entity: "osd.{id}", path: "/var/lib/ceph/osd/ceph-{id}/keyring.{uuid}"}

# Templates for the modules that set device classes, set weights, and wait for OSDs.
_osd_class: {id: "{id}", device_class: "{device_class}"}
_osd_weight: {id: "{id}", initial_weight: "{initial_weight}", primary_affinity: "{primary_affinity}"}
_osd_wait_template: {id: "{id}", uuid: "{uuid}", path: "{path}", joined: "{new}", booted_after: "{booted_after}"}

# The program that finds an OSD's device and fills the OSD's folder before each start.
_osd_activate_program: /usr/local/libexec/ceph-orchestrator/ceph-osd-activate
# The template from which the role `daemon` runs an OSD.
# `record` is a hash of the desired configuration. It is stored, so that later runs can detect changes.
_osd_description:
  type: osd
  record: "{{ osd_record }}"
  data_dir: /var/lib/ceph/osd/ceph-{id}
  # Whether the OSD may be restarted now, and a text whose change requires a restart.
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
    - argv: ["{{ _osd_activate_program }}", "--id={id}", "--uuid={uuid}", "--fsid={{ _osd_fsid }}", "--hint={path}"]
      creates: /var/lib/ceph/osd/ceph-{id}/keyring

# The template for an OSD that is removed. `{data}` says what happens to its folder: keep, aside (rename) or delete.
_osd_absent: {type: osd, id: "{id}", data: "{data}", state: absent, data_dir: "/var/lib/ceph/osd/ceph-{id}"}
