---
_daemon_name: {type: "{type}", id: "{id}"}
_daemon_mon: {name: "{name}", host: "{host}", address: "{address}"}
_daemon_forgotten: {type: mon, id: "{id}", state: absent, data: delete}
_daemon_keyring: {entity: "{entity}", key: "{key}", state: "{state}"}
_daemon_watcher:
  path: watch-active
  content: "{{ lookup('ansible.builtin.file', 'ceph_mgr_watch_active.py', rstrip=false) }}"
_daemon_encryption:
  path: encryption
  content: >-
    {{ lookup('ceph_orchestrator.ceph.encryption_program')
       if daemon_instances | selectattr('claim', 'defined') | list else '' }}

# The hosts that are asked for their mons and mgrs.
_daemon_mon_hosts: >-
  {{ ceph_mons | map(attribute='host') | list if ceph_mons is defined else groups.mons | default([]) }}
_daemon_asked_hosts: "{{ (_daemon_mon_hosts + daemon_mgr_hosts + [ceph_admin_host | default('')]) | select | unique }}"
_daemon_mon_group: >-
  {{ dict(_daemon_mon_hosts
          | zip(_daemon_mon_hosts | map('extract', hostvars) | map(attribute='ansible_host', default=''))) }}
_daemon_own_silence: >-
  {{ _daemon_answers.results | selectattr('_daemon_host', 'eq', inventory_hostname) | rejectattr('mons', 'defined') }}
