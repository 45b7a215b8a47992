---
- name: Run the mons of this host
  ansible.builtin.import_role:
    name: ceph_orchestrator.ceph.daemon
    rolespec_validate: false
  when: _mon_daemons | length > 0
  vars:
    daemon_conf: "{{ _mon_conf }}"
    daemon_instances: "{{ _mon_instances }}"
    daemon_ports: "{{ _mon_daemons | ceph_orchestrator.ceph.tcp_ports }}"
    daemon_enabled: "{{ not _mon_identity.new }}"

- name: Change the mons' addresses in the monmap
  ceph_orchestrator.ceph.ceph_mon:
    fsid: "{{ _mon_identity.fsid }}"
    mons: "{{ _mon_members | ceph_orchestrator.ceph.present_mons(mon_readdressed) }}"
    wait: "{{ mon_quorum_timeout }}"
  register: _mon_spoken
  delegate_to: "{{ _cluster_quorum_host }}"
  run_once: true
  when: mon_readdressed | length > 0

- name: Restart mons that keep another mon out of quorum
  ansible.builtin.import_role:
    name: ceph_orchestrator.ceph.daemon
    tasks_from: restart
    rolespec_validate: false
  when: _mon_restarted | length > 0
  vars:
    daemon_instances: "{{ _mon_restarted }}"

- name: Wait for the quorum
  ceph_orchestrator.ceph.ceph_ready_info:
    fsid: "{{ _mon_identity.fsid }}"
    mons: "{{ _mon_awaited }}"
    first_quorum: "{{ _mon_identity.new }}"
    wait: "{{ mon_quorum_timeout }}"
    fail: false
  register: _mon_ready
  delegate_to: "{{ _cluster_quorum_host }}"
  run_once: true

- name: Ask why mons are not in quorum
  ansible.builtin.import_role:
    name: ceph_orchestrator.ceph.daemon
    tasks_from: explain
    rolespec_validate: false
  vars:
    daemon_instances: "{{ _mon_outside }}"
  when: _mon_outside | length > 0

- name: Make sure that the mons are in quorum
  ansible.builtin.assert:
    that: _mon_ready.missing | length == 0 or ansible_check_mode
    fail_msg: "not in quorum: {{ _mon_ready.missing | join(', ') }}. {{ daemon_explained.text | default('') }}"
    quiet: true
  any_errors_fatal: true

- name: Tell the supervisor that the mons are in quorum
  ansible.builtin.import_role:
    name: ceph_orchestrator.ceph.daemon
    tasks_from: quorum
    rolespec_validate: false
  vars:
    daemon_mons: "{{ _mon_present }}"
    daemon_enabled: "{{ not _mon_identity.new }}"

- name: Make the first settings of a new cluster
  when: _mon_settings | length > 0
  block:
    - name: Make the first settings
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

- name: Remove users of a new cluster that nobody needs
  when: _mon_identity.new
  block:
    - name: Remove the users for making daemons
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
