---
- name: Remove the daemons of this host
  ansible.builtin.import_role:
    name: ceph_orchestrator.ceph.daemon
    tasks_from: absent
    rolespec_validate: false
  when: mirror_daemons_removed | length > 0
  vars:
    daemon_fsid: "{{ ceph_fsid | default('') }}"
    daemon_removed: >-
      {{ mirror_daemons_removed | ceph_orchestrator.ceph.daemon_descriptions(_mirror_daemons_absent) }}

- name: Remove the users of removed daemons
  when: mirror_daemons_removed_users | length > 0
  block:
    - name: Remove the users
      ceph_orchestrator.ceph.ceph_auth:
        fsid: "{{ ceph_fsid | default('') }}"
        users: "{{ mirror_daemons_removed_users | ceph_orchestrator.ceph.absent_users }}"
      delegate_to: "{{ _cluster_quorum_host }}"
      run_once: true
      no_log: true
  rescue:
    - name: Report why the users were not removed
      ansible.builtin.fail:
        msg: "{{ ansible_failed_result.msg | default('a task failed on another host') }}"
