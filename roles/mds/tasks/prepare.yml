---
# This comes before the first start, because an MDS reads from these options which filesystem it should serve.
- name: Set the options of the MDS
  ceph_orchestrator.ceph.ceph_config:
    fsid: "{{ ceph_fsid | default('') }}"
    settings: "{{ mds_settings }}"
  delegate_to: "{{ _cluster_quorum_host }}"
  run_once: true
  when: mds_settings | length > 0

- name: Create the keys
  when: mds_daemons | length > 0
  block:
    # This fails without a quorum, before anything is changed.
    - name: Create the users of the MDS
      ceph_orchestrator.ceph.ceph_auth:
        fsid: "{{ ceph_fsid | default('') }}"
        users: "{{ mds_daemons | ceph_orchestrator.ceph.filled(_mds_user) }}"
      register: _mds_auth
      delegate_to: "{{ _cluster_quorum_host }}"
      no_log: true

    - name: Write the keyrings of the MDS
      ansible.builtin.import_role:
        name: ceph_orchestrator.ceph.daemon
        tasks_from: keyrings
        rolespec_validate: false
      vars:
        daemon_programs: [ceph-mds]
        # `filled` copies the keyring template for each daemon, `with_objects` adds the Kubernetes resource that owns
        # the daemon, and `with_keys` adds its key.
        daemon_keyrings: >-
          {{ mds_daemons | ceph_orchestrator.ceph.filled(_mds_keyring)
             | ceph_orchestrator.ceph.with_objects(mds_daemons)
             | ceph_orchestrator.ceph.with_keys(_mds_auth['keys']) }}
  rescue:
    - name: Report why there are no keys
      ansible.builtin.fail:
        msg: "{{ ansible_failed_result.msg | default('a task failed on another host') }}"
