---
# The crash collector's Ceph user, with the same caps as in Rook. An existing user keeps its caps, because somebody may
# have changed them.
_crash_user: {entity: client.crash, caps: {mon: allow profile crash, mgr: allow rw}, keep_caps: true}

# The `crash_state` of each host in the play. The user is created once, if any of them is `present`.
# The first host evaluates this for all, but `hostvars` shows only variables that are set per host. For the other hosts
# it assumes its own value, or `present` if its own value is set per host too.
_crash_default_state: "{{ 'present' if 'crash_state' in hostvars[inventory_hostname] else crash_state }}"
_crash_states: >-
  {{ ansible_play_hosts | map('extract', hostvars) | map(attribute='crash_state', default=_crash_default_state) }}

# The keyring file. `_crash_auth` is the result of the task that creates the user.
_crash_keyring:
  entity: "{{ _crash_user.entity }}"
  path: /etc/ceph/ceph.client.crash.keyring
  key: "{{ _crash_auth['keys'][_crash_user.entity] | default('') if crash_state == 'present' else '' }}"
  state: "{{ crash_state }}"
  service: crash

# The description from which the role `daemon` runs or removes the collector.
# `record` is a hash of the desired configuration. It is stored, so that later runs can detect changes.
_crash_service:
  name: crash
  state: "{{ crash_state }}"
  # On removal, whether to leave a ceph-crash running that ran before this role set it up.
  as_found: "{{ crash_as_found }}"
  record: "{{ crash_record }}"
  program: ceph-crash
  resources: "{{ crash_resources }}"
  # The collector runs as the user ceph. It moves the reports that it has sent to the second folder.
  folders: [/var/lib/ceph/crash, /var/lib/ceph/crash/posted]
