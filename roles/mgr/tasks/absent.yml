---
# `filled` and `absent_users` turn the lists into entries with `state: absent`.

# The users are removed before the mgr is stopped. After an interruption the next run still finds the mgr and continues.
- name: Remove the mgrs' users
  when: mgr_removed_users | length > 0
  block:
    - name: Remove the users
      ceph_orchestrator.ceph.ceph_auth:
        fsid: "{{ ceph_fsid | default('') }}"
        users: "{{ mgr_removed_users | ceph_orchestrator.ceph.absent_users }}"
      delegate_to: "{{ _cluster_quorum_host }}"
      run_once: true
      no_log: true
  rescue:
    - name: Report why the users were not removed
      ansible.builtin.fail:
        msg: "{{ ansible_failed_result.msg | default('a task failed on another host') }}"

- name: Remove the mgrs of this host
  ansible.builtin.import_role:
    name: ceph_orchestrator.ceph.daemon
    tasks_from: absent
    rolespec_validate: false
  when: mgr_removed | length > 0
  vars:
    daemon_fsid: "{{ ceph_fsid | default('') }}"
    daemon_removed: "{{ mgr_removed | ceph_orchestrator.ceph.filled(_mgr_absent) }}"
