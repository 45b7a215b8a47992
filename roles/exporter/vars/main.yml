---
# The exporter's Ceph user, with the same caps as in Rook.
_exporter_user:
  entity: client.ceph-exporter
  caps: {mon: allow profile ceph-exporter, mgr: allow r, osd: allow r, mds: allow r}

# The `exporter_state` of each host in the play. The user is created once, if any of them is `present`.
# The first host evaluates this for all, but `hostvars` shows only variables that are set per host. For the other hosts
# it assumes its own value, or `present` if its own value is set per host too.
_exporter_default_state: "{{ 'present' if 'exporter_state' in hostvars[inventory_hostname] else exporter_state }}"
_exporter_states: >-
  {{ ansible_play_hosts | map('extract', hostvars) | map(attribute='exporter_state', default=_exporter_default_state) }}

# The keyring file. `_exporter_auth` is the result of the task that creates the user.
_exporter_keyring:
  entity: "{{ _exporter_user.entity }}"
  path: /etc/ceph/ceph.client.ceph-exporter.keyring
  key: "{{ _exporter_auth['keys'][_exporter_user.entity] | default('') if exporter_state == 'present' else '' }}"
  state: "{{ exporter_state }}"

# The description from which the role `daemon` runs or removes the exporter.
# `record` is a hash of the desired configuration. It is stored, so that later runs can detect changes.
_exporter_service:
  name: exporter
  state: "{{ exporter_state }}"
  record: "{{ exporter_record }}"
  program: ceph-exporter
  resources: "{{ exporter_resources }}"
