---
# The same caps as in Rook.
_exporter_user:
  entity: client.ceph-exporter
  caps: {mon: allow profile ceph-exporter, mgr: allow r, osd: allow r, mds: allow r}

# The user is created once for all hosts, if any host needs it. This runs on the first host, which may have
# `exporter_state: absent`. If that is a variable of this host only, assume `present` for hosts without the variable.
_exporter_default_state: "{{ 'present' if 'exporter_state' in hostvars[inventory_hostname] else exporter_state }}"
_exporter_states: >-
  {{ ansible_play_hosts | map('extract', hostvars) | map(attribute='exporter_state', default=_exporter_default_state) }}

_exporter_keyring:
  entity: "{{ _exporter_user.entity }}"
  path: /etc/ceph/ceph.client.ceph-exporter.keyring
  key: "{{ _exporter_auth['keys'][_exporter_user.entity] | default('') if exporter_state == 'present' else '' }}"
  state: "{{ exporter_state }}"

_exporter_service:
  name: exporter
  state: "{{ exporter_state }}"
  record: "{{ exporter_record }}"
  program: ceph-exporter
  resources: "{{ exporter_resources }}"
