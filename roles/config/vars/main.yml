---
_config_admin_host: "{{ _cluster_quorum_host if ceph_mons is defined else _cluster_admin_host }}"
_config_absent: {section: "{section}", name: "{name}", state: absent}
_config_left: {section: "{section}", name: "{name}", state: released}
_config_gone: >-
  {{ (config_removed | ceph_orchestrator.ceph.filled(_config_absent))
     + (config_released | ceph_orchestrator.ceph.filled(_config_left)) }}
_config_all: "{{ _config_gone + config_settings }}"
_config_users: "{{ config_users + (config_removed_users | ceph_orchestrator.ceph.absent_users) }}"
_config_hidden: "{{ config_secret_settings + _config_users }}"
