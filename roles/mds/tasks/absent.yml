---
# `filled` and `absent_users` turn the lists into entries with `state: absent`.
- name: Remove the MDS of this host
  ansible.builtin.import_role:
    name: ceph_orchestrator.ceph.daemon
    tasks_from: absent
    rolespec_validate: false
  when: mds_removed | length > 0
  vars:
    daemon_fsid: "{{ ceph_fsid | default('') }}"
    daemon_removed: "{{ mds_removed | ceph_orchestrator.ceph.filled(_mds_absent) }}"

- name: Remove the options of removed MDS
  ceph_orchestrator.ceph.ceph_config:
    fsid: "{{ ceph_fsid | default('') }}"
    settings: "{{ mds_removed_settings | ceph_orchestrator.ceph.filled(_mds_absent_setting) }}"
  delegate_to: "{{ _cluster_quorum_host }}"
  run_once: true
  when: mds_removed_settings | length > 0

- name: Remove the users of removed MDS
  when: mds_removed_users | length > 0
  block:
    - name: Remove the users
      ceph_orchestrator.ceph.ceph_auth:
        fsid: "{{ ceph_fsid | default('') }}"
        users: "{{ mds_removed_users | ceph_orchestrator.ceph.absent_users }}"
      delegate_to: "{{ _cluster_quorum_host }}"
      run_once: true
      no_log: true
  rescue:
    - name: Report why the users were not removed
      ansible.builtin.fail:
        msg: "{{ ansible_failed_result.msg | default('a task failed on another host') }}"
