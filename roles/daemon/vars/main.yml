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
