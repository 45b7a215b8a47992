---
# The same caps as in Rook. An existing user keeps its caps, because somebody may have changed them.
_crash_user: {entity: client.crash, caps: {mon: allow profile crash, mgr: allow rw}, keep_caps: true}

# The user is made once for all hosts, if any of them needs it. The first host may have `absent`. If the value is
# set for this host alone, the default of the others is `present`.
_crash_default_state: "{{ 'present' if 'crash_state' in hostvars[inventory_hostname] else crash_state }}"
_crash_states: >-
  {{ ansible_play_hosts | map('extract', hostvars) | map(attribute='crash_state', default=_crash_default_state) }}

_crash_keyring:
  entity: "{{ _crash_user.entity }}"
  path: /etc/ceph/ceph.client.crash.keyring
  key: "{{ _crash_auth['keys'][_crash_user.entity] | default('') if crash_state == 'present' else '' }}"
  state: "{{ crash_state }}"
  service: crash

# It runs as the user ceph, and moves reports that were sent to the second folder.
_crash_service:
  name: crash
  state: "{{ crash_state }}"
  as_found: "{{ crash_as_found }}"
  record: "{{ crash_record }}"
  program: ceph-crash
  resources: "{{ crash_resources }}"
  folders: [/var/lib/ceph/crash, /var/lib/ceph/crash/posted]
