---
- name: Make the key
  block:
    # This fails without a quorum, before anything is changed.
    - name: Create the collector's user
      ceph_orchestrator.ceph.ceph_auth:
        fsid: "{{ ceph_fsid | default('') }}"
        users: ["{{ _crash_user }}"]
      register: _crash_auth
      delegate_to: "{{ _cluster_admin_host }}"
      run_once: true
      no_log: true
      # `_crash_states` has the `crash_state` of each host in the play.
      when: "'present' in _crash_states"

    - name: Write or remove its keyring
      ansible.builtin.import_role:
        name: ceph_orchestrator.ceph.daemon
        tasks_from: keyrings
        rolespec_validate: false
      vars:
        daemon_keyrings: ["{{ _crash_keyring }}"]
  # `no_log` hides the error of the first task, so its message is shown here.
  rescue:
    - name: Say why there is no key
      ansible.builtin.fail:
        msg: "{{ ansible_failed_result.msg | default('a task failed on another host') }}"
