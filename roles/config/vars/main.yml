---
_config_admin_host: "{{ _cluster_quorum_host if ceph_mons is defined else _cluster_admin_host }}"
# Templates for the options to remove, and for those that keep their value but are no longer ours.
# The filter `filled` replaces each `{name}` by the value of that field in an entry.
_config_absent_template: {section: "{section}", name: "{name}", state: absent}
_config_released_template: {section: "{section}", name: "{name}", state: released}
_config_removals: >-
  {{ (config_removed | ceph_orchestrator.ceph.filled(_config_absent_template))
     + (config_released | ceph_orchestrator.ceph.filled(_config_released_template)) }}
_config_changes: "{{ _config_removals + config_settings }}"
_config_users: "{{ config_users + (config_removed_users | ceph_orchestrator.ceph.absent_users) }}"
# The options and users whose values must not be shown.
_config_secret_entries: "{{ config_secret_settings + _config_users }}"
