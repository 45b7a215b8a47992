---
# The same caps as in Rook. An existing user keeps its caps, because somebody may have changed them.
_crash_user: {entity: client.crash, caps: {mon: allow profile crash, mgr: allow rw}, keep_caps: true}

# The user is created once for all hosts, if any host needs it. This runs on the first host, which may have
# `crash_state: absent`. If that is a variable of this host only, assume `present` for hosts without the variable.
_crash_default_state: "{{ 'present' if 'crash_state' in hostvars[inventory_hostname] else crash_state }}"
_crash_states: >-
  {{ ansible_play_hosts | map('extract', hostvars) | map(attribute='crash_state', default=_crash_default_state) }}

_crash_keyring:
  entity: "{{ _crash_user.entity }}"
  path: /etc/ceph/ceph.client.crash.keyring
  key: "{{ _crash_auth['keys'][_crash_user.entity] | default('') if crash_state == 'present' else '' }}"
  state: "{{ crash_state }}"
  service: crash

# The collector runs as the user ceph. It moves the reports that it has sent to the second folder.
_crash_service:
  name: crash
  state: "{{ crash_state }}"
  as_found: "{{ crash_as_found }}"
  record: "{{ crash_record }}"
  program: ceph-crash
  resources: "{{ crash_resources }}"
  folders: [/var/lib/ceph/crash, /var/lib/ceph/crash/posted]
