---
# The host on which Ceph's commands run: the host of a mon in `ceph_mons`, if that list is given.
_config_admin_host: "{{ _cluster_quorum_host if ceph_mons is defined else _cluster_admin_host }}"

# Templates for the Ceph options to remove, and for the released ones, which keep their value but are no longer managed
# by the orchestrator.
# The filter `filled` copies a template for each entry of a list, and replaces each `{field}` in single braces by that
# field of the entry.
_config_absent_template: {section: "{section}", name: "{name}", state: absent}
_config_released_template: {section: "{section}", name: "{name}", state: released}
_config_removals: >-
  {{ (config_removed | ceph_orchestrator.ceph.filled(_config_absent_template))
     + (config_released | ceph_orchestrator.ceph.filled(_config_released_template)) }}
_config_changes: "{{ _config_removals + config_settings }}"
# The Ceph users to update and to remove. The filter `absent_users` turns names into entries with `state: absent`.
_config_users: "{{ config_users + (config_removed_users | ceph_orchestrator.ceph.absent_users) }}"

# The messages of the tasks that have failed.
_config_errors: >-
  {{ [_config_settings_result, _config_secrets_result, _config_caps_result, _config_mutes_result,
      _config_ratios_result, _config_release_result, _config_flag_result, _config_classes_result,
      _config_weights_result]
     | select('failed') | map(attribute='msg', default='a task has failed') | list }}
