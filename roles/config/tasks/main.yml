---
# These changes do not depend on each other. If one fails, the others are still made, and a later task reports it.
# With `record: true`, a module adds what it sets to the list of settings that the orchestrator manages.
- name: Keep the cluster's settings
  ceph_orchestrator.ceph.ceph_config:
    fsid: "{{ ceph_fsid | default('') }}"
    settings: "{{ _config_changes }}"
    record: true
  register: _config_settings_result
  ignore_errors: true
  delegate_to: "{{ _config_admin_host }}"
  run_once: true
  when: _config_changes | length > 0
  tags: config_run

- name: Set the secret settings
  ceph_orchestrator.ceph.ceph_config:
    fsid: "{{ ceph_fsid | default('') }}"
    # `with_secrets` replaces each reference to a Secret by its value, which the lookup reads from `ceph_secrets`.
    settings: >-
      {{ config_secret_settings | ceph_orchestrator.ceph.with_secrets(
           lookup('ceph_orchestrator.ceph.secrets', named_in=config_secret_settings, required=true)) }}
    record: true
  register: _config_secrets_result
  ignore_errors: true
  delegate_to: "{{ _config_admin_host }}"
  run_once: true
  no_log: true
  when: config_secret_settings | length > 0
  tags: config_run

- name: Correct users' caps and remove unwanted users
  ceph_orchestrator.ceph.ceph_auth:
    fsid: "{{ ceph_fsid | default('') }}"
    users: "{{ _config_users }}"
  register: _config_caps_result
  ignore_errors: true
  delegate_to: "{{ _config_admin_host }}"
  run_once: true
  no_log: true
  when: _config_users | length > 0
  tags: config_run

- name: Mute warnings
  ceph_orchestrator.ceph.ceph_health_mute:
    fsid: "{{ ceph_fsid | default('') }}"
    muted: "{{ config_muted }}"
    unmuted: "{{ config_unmuted }}"
  register: _config_mutes_result
  ignore_errors: true
  delegate_to: "{{ _config_admin_host }}"
  run_once: true
  when: (config_muted + config_unmuted) | length > 0
  tags: config_run

- name: Set the ratios at which OSDs count as full
  ceph_orchestrator.ceph.ceph_osd_full_ratio:
    fsid: "{{ ceph_fsid | default('') }}"
    nearfull: "{{ config_full_ratios.nearfull | default(omit) }}"
    backfillfull: "{{ config_full_ratios.backfillfull | default(omit) }}"
    full: "{{ config_full_ratios.full | default(omit) }}"
    record: true
    released: "{{ config_released_ratios }}"
  register: _config_ratios_result
  ignore_errors: true
  delegate_to: "{{ _config_admin_host }}"
  run_once: true
  when: config_full_ratios | length > 0 or config_released_ratios | length > 0
  tags: config_run

- name: Set require-osd-release
  ceph_orchestrator.ceph.ceph_osd_release:
    fsid: "{{ ceph_fsid | default('') }}"
    release: "{{ config_osd_release }}"
  register: _config_release_result
  ignore_errors: true
  delegate_to: "{{ _config_admin_host }}"
  run_once: true
  when: config_osd_release | length > 0
  tags: config_run

- name: Pause or resume the PG autoscaler
  ceph_orchestrator.ceph.ceph_autoscaler:
    fsid: "{{ ceph_fsid | default('') }}"
    state: "{{ config_autoscaler }}"
  register: _config_flag_result
  ignore_errors: true
  delegate_to: "{{ _config_admin_host }}"
  run_once: true
  when: config_autoscaler | length > 0
  tags: config_run

- name: Set device classes of OSDs
  ceph_orchestrator.ceph.ceph_osd_device_class:
    fsid: "{{ ceph_fsid | default('') }}"
    osds: "{{ config_osd_classes }}"
  register: _config_classes_result
  ignore_errors: true
  delegate_to: "{{ _config_admin_host }}"
  run_once: true
  when: config_osd_classes | length > 0
  tags: config_run

- name: Set weights of OSDs
  ceph_orchestrator.ceph.ceph_osd_weight:
    fsid: "{{ ceph_fsid | default('') }}"
    osds: "{{ config_osd_weights }}"
  register: _config_weights_result
  ignore_errors: true
  delegate_to: "{{ _config_admin_host }}"
  run_once: true
  when: config_osd_weights | length > 0
  tags: config_run

- name: Report what could not be set
  ansible.builtin.fail:
    msg: "{{ _config_errors | unique | join('; ') }}"
  run_once: true
  when: _config_errors | length > 0
  tags: config_run

# This comes after the report, because a refused option would else restart its module in each pass.
- name: Restart mgr modules whose options changed
  ceph_orchestrator.ceph.ceph_mgr_module:
    fsid: "{{ ceph_fsid | default('') }}"
    # `restarted` turns the names into entries with `restart: true`.
    modules: "{{ config_restarted_modules | ceph_orchestrator.ceph.restarted }}"
  delegate_to: "{{ _config_admin_host }}"
  run_once: true
  when: config_restarted_modules | length > 0
  tags: config_run
