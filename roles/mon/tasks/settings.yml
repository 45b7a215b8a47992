---
# `_mon_settings` is `config_settings`, and for a new cluster (`_mon_identity.new`) also `mon_initial_settings`.
# `_cluster_quorum_host` runs Ceph's commands. With `record: true`, a module notes which settings we manage.
- name: Apply the initial settings of a new cluster
  when: _mon_settings | length > 0
  block:
    - name: Apply the initial settings
      ceph_orchestrator.ceph.ceph_config:
        fsid: "{{ _mon_identity.fsid }}"
        settings: "{{ _mon_settings }}"
        record: true
      delegate_to: "{{ _cluster_quorum_host }}"
      run_once: true
  rescue:
    # The role config tries again when the cluster is complete, and then fails with the reason.
    - name: Continue without a setting that Ceph refuses
      ansible.builtin.debug:
        msg: "not set yet: {{ ansible_failed_result.msg }}"
      run_once: true

- name: Mute warnings
  ceph_orchestrator.ceph.ceph_health_mute:
    fsid: "{{ _mon_identity.fsid }}"
    muted: "{{ config_muted }}"
  delegate_to: "{{ _cluster_quorum_host }}"
  run_once: true
  when: config_muted | default([]) | length > 0

- name: Set the ratios at which OSDs count as full
  ceph_orchestrator.ceph.ceph_osd_full_ratio:
    fsid: "{{ _mon_identity.fsid }}"
    nearfull: "{{ config_full_ratios.nearfull | default(omit) }}"
    backfillfull: "{{ config_full_ratios.backfillfull | default(omit) }}"
    full: "{{ config_full_ratios.full | default(omit) }}"
    record: true
  delegate_to: "{{ _cluster_quorum_host }}"
  run_once: true
  when: config_full_ratios | default({}) | length > 0

- name: Remove the unneeded default users of a new cluster
  when: _mon_identity.new
  block:
    - name: Remove the bootstrap users
      ceph_orchestrator.ceph.ceph_auth:
        fsid: "{{ _mon_identity.fsid }}"
        users: "{{ mon_removed_users | ceph_orchestrator.ceph.absent_users }}"
      delegate_to: "{{ _cluster_quorum_host }}"
      run_once: true
      no_log: true
      when: mon_removed_users | length > 0
  rescue:
    - name: Report why the users were not removed
      ansible.builtin.fail:
        msg: "{{ ansible_failed_result.msg | default('a task failed on another host') }}"
