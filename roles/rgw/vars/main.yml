---
# The gateways to run on this host, except those whose zone is missing, because they cannot start. The role `zones`
# lists in `_zones_missing` the zones that it could not create in this run.
_rgw_without_zone: >-
  {{ rgw_daemons | selectattr('settings', 'defined') | selectattr('settings.rgw_zone', 'defined')
     | selectattr('settings.rgw_zone', 'in', _zones_missing | default([])) | list }}
_rgw_daemons: "{{ rgw_daemons | reject('in', _rgw_without_zone) | list }}"

# The filters `filled` and `daemon_descriptions` copy the templates below for each entry of a list, and replace each
# `{field}` in single braces by that field of the entry, such as the `{id}` of a gateway.

# A gateway's Ceph user, and its keyring.
_rgw_user:
  entity: "client.rgw.{id}"
  caps: {mon: allow rw, osd: allow rwx}
  # `ceph_targets` is defined only if the orchestrator runs the role.
  keep_caps: "{{ ceph_targets is defined }}"  # the orchestrator corrects caps in a separate step
_rgw_keyring: {entity: "client.rgw.{id}", path: "/var/lib/ceph/radosgw/ceph-rgw.{id}/keyring", state: present}

# What the host needs in ceph.conf: the fsid, and the mon addresses and networks from the role `cluster`.
# `_rgw_auth` is the result of the task that creates the users.
_rgw_conf:
  global: "{{ {'fsid': ceph_fsid | default(_rgw_auth.fsid, true)} | combine(_cluster_settings) }}"

# The template from which the role `daemon` runs a gateway. A gateway reads its settings only when it starts, so it
# restarts when they change.
_rgw_description:
  type: rgw
  data_dir: /var/lib/ceph/radosgw/ceph-rgw.{id}
  restart_on: "{settings}"
_rgw_instances: "{{ _rgw_daemons | ceph_orchestrator.ceph.daemon_descriptions(_rgw_description) }}"

# Templates for what is removed: a gateway, its Ceph user, and one of its options.
_rgw_absent: {type: rgw, data: delete, state: absent, data_dir: "/var/lib/ceph/radosgw/ceph-rgw.{id}"}
_rgw_absent_user: {entity: "client.rgw.{id}", state: absent}
_rgw_absent_setting: {section: "{section}", name: "{name}", state: absent}
