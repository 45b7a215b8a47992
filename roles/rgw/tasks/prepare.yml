---
- name: Set the options of the RGWs
  ceph_orchestrator.ceph.ceph_config:
    fsid: "{{ ceph_fsid | default('') }}"
    settings: "{{ rgw_settings }}"
  delegate_to: "{{ _cluster_quorum_host }}"
  run_once: true
  when: rgw_settings | length > 0

- name: Create the keys
  block:
    # This fails without a quorum, before anything is changed.
    - name: Create the RGWs' users
      ceph_orchestrator.ceph.ceph_auth:
        fsid: "{{ ceph_fsid | default('') }}"
        users: "{{ _rgw_daemons | ceph_orchestrator.ceph.filled(_rgw_user) }}"
      register: _rgw_auth
      delegate_to: "{{ _cluster_quorum_host }}"
      no_log: true

    - name: Write the RGWs' keyrings
      ansible.builtin.import_role:
        name: ceph_orchestrator.ceph.daemon
        tasks_from: keyrings
        rolespec_validate: false
      vars:
        daemon_programs: [radosgw]
        # `filled` copies the keyring template for each daemon, `with_objects` adds the Kubernetes resource that owns
        # the daemon, and `with_keys` adds its key.
        daemon_keyrings: >-
          {{ _rgw_daemons | ceph_orchestrator.ceph.filled(_rgw_keyring)
             | ceph_orchestrator.ceph.with_objects(_rgw_daemons)
             | ceph_orchestrator.ceph.with_keys(_rgw_auth['keys']) }}
  rescue:
    - name: Report why there are no keys
      ansible.builtin.fail:
        msg: "{{ ansible_failed_result.msg | default('a task failed on another host') }}"
