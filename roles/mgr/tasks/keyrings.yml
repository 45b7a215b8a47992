---
- name: Create the users and their keyrings
  when: _mgr_daemons | length > 0
  block:
    # This fails without a quorum, before anything is changed. `_mgr_daemons` are the mgrs of this host. The filter
    # `filled` copies the template `_mgr_user` for each of them, and replaces `{id}` with the mgr's id.
    - name: Create the mgrs' users
      ceph_orchestrator.ceph.ceph_auth:
        fsid: "{{ ceph_fsid | default('') }}"
        users: "{{ _mgr_daemons | ceph_orchestrator.ceph.filled(_mgr_user) }}"
      register: _mgr_auth
      delegate_to: "{{ _cluster_quorum_host }}"
      no_log: true

    - name: Write the mgrs' keyrings
      ansible.builtin.import_role:
        name: ceph_orchestrator.ceph.daemon
        tasks_from: keyrings
        rolespec_validate: false
      vars:
        daemon_programs: [ceph-mgr]
        # `filled` copies the keyring template for each mgr, and `with_keys` adds the mgr's key.
        daemon_keyrings: >-
          {{ _mgr_daemons | ceph_orchestrator.ceph.filled(_mgr_keyring)
             | ceph_orchestrator.ceph.with_keys(_mgr_auth['keys']) }}
  rescue:
    - name: Report why there are no keyrings
      ansible.builtin.fail:
        msg: "{{ ansible_failed_result.msg | default('a task failed on another host') }}"
