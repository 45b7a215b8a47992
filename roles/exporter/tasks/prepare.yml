---
- name: Make the key
  block:
    # This fails without a quorum, before anything is changed.
    - name: Create the exporter's user
      ceph_orchestrator.ceph.ceph_auth:
        fsid: "{{ ceph_fsid | default('') }}"
        users: ["{{ _exporter_user }}"]
      register: _exporter_auth
      delegate_to: "{{ _cluster_admin_host }}"
      run_once: true
      no_log: true
      when: "'present' in _exporter_states"

    - name: Write or remove its keyring
      ansible.builtin.import_role:
        name: ceph_orchestrator.ceph.daemon
        tasks_from: keyrings
        rolespec_validate: false
      vars:
        daemon_keyrings: ["{{ _exporter_keyring }}"]
  rescue:
    - name: Say why there is no key
      ansible.builtin.fail:
        msg: "{{ ansible_failed_result.msg | default('a task failed on another host') }}"
