---
# Templates for the arguments of modules. The filter `filled` copies a template for each entry of a list, and replaces
# each `{field}` in single braces by that field of the entry.
_daemon_name: {type: "{type}", id: "{id}"}
_daemon_mon: {name: "{name}", host: "{host}", address: "{address}"}
_daemon_absent_mon: {type: mon, id: "{id}", state: absent, data: delete}
_daemon_keyring: {entity: "{entity}", key: "{key}", state: "{state}"}

# Programs that run in pods: one that watches which mgr is active, and one that opens encrypted OSDs. The second is read
# only if a daemon is on a PVC, which its field `claim` shows.
_daemon_mgr_watcher_file:
  path: watch-active
  content: "{{ lookup('ansible.builtin.file', 'ceph_mgr_watch_active.py', rstrip=false) }}"
_daemon_encryption_file:
  path: encryption
  content: >-
    {{ lookup('ceph_orchestrator.ceph.encryption_program')
       if daemon_instances | selectattr('claim', 'defined') | list else '' }}

# The hosts that are asked for their mons and mgrs.
_daemon_mon_hosts: >-
  {{ ceph_mons | map(attribute='host') | list if ceph_mons is defined else groups.mons | default([]) }}
_daemon_hosts_to_query: >-
  {{ (_daemon_mon_hosts + daemon_mgr_hosts + [ceph_admin_host | default('')]) | select | unique }}
# Maps each mon host to its `ansible_host`, or to an empty text.
_daemon_mon_ansible_hosts: >-
  {{ dict(_daemon_mon_hosts
          | zip(_daemon_mon_hosts | map('extract', hostvars) | map(attribute='ansible_host', default=''))) }}
# The failed query of this host as a list of one, or an empty list. `_daemon_host_reports` has one result for each asked
# host, whose name is in the loop variable `_daemon_host`. A failed result has no `mons`.
_daemon_failed_queries: >-
  {{ _daemon_host_reports.results | selectattr('_daemon_host', 'eq', inventory_hostname)
     | rejectattr('mons', 'defined') }}
