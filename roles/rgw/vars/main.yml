---
# A gateway cannot start without its zone. The role `zones` names the zones that it could not make in this run.
_rgw_without_zone: >-
  {{ rgw_daemons | selectattr('settings', 'defined') | selectattr('settings.rgw_zone', 'defined')
     | selectattr('settings.rgw_zone', 'in', _zones_missing | default([])) | list }}
_rgw_daemons: "{{ rgw_daemons | reject('in', _rgw_without_zone) | list }}"

# A gateway's caps, and the path of its keyring.
_rgw_user:
  entity: "client.rgw.{id}"
  caps: {mon: allow rw, osd: allow rwx}
  keep_caps: "{{ ceph_targets is defined }}"  # the orchestrator corrects caps in a separate step
_rgw_keyring: {entity: "client.rgw.{id}", path: "/var/lib/ceph/radosgw/ceph-rgw.{id}/keyring", state: present}

_rgw_conf:
  global: "{{ {'fsid': ceph_fsid | default(_rgw_auth.fsid, true)} | combine(_cluster_settings) }}"

# One description for all gateways of a host. `{id}` is replaced by each one's id. They read their settings only when
# they start.
_rgw_description:
  type: rgw
  data_dir: /var/lib/ceph/radosgw/ceph-rgw.{id}
  restart_on: "{settings}"
_rgw_instances: "{{ _rgw_daemons | ceph_orchestrator.ceph.daemon_descriptions(_rgw_description) }}"

# Templates for what is removed: a gateway, its Ceph user, and one of its options.
_rgw_absent: {type: rgw, data: delete, state: absent, data_dir: "/var/lib/ceph/radosgw/ceph-rgw.{id}"}
_rgw_absent_user: {entity: "client.rgw.{id}", state: absent}
_rgw_absent_setting: {section: "{section}", name: "{name}", state: absent}
