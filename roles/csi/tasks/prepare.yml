---
- name: Create the keys
  block:
    # This fails without a quorum, before anything is changed.
    - name: Create the drivers' users in Ceph
      ceph_orchestrator.ceph.ceph_auth:
        fsid: "{{ ceph_fsid | default('') }}"
        users: "{{ _csi_users }}"
        ciphers: "{{ csi_ciphers }}"
      register: _csi_auth
      delegate_to: "{{ _cluster_admin_host }}"
      no_log: true
      when: csi_users

    - name: Write or remove their Secrets
      ansible.builtin.import_role:
        name: ceph_orchestrator.ceph.daemon
        tasks_from: keyrings
        rolespec_validate: false
      vars:
        # `filled` copies the keyring template for each user, and `with_keys` adds the user's key.
        daemon_keyrings: >-
          {{ _csi_keyring_users | ceph_orchestrator.ceph.filled(_csi_keyring)
             | ceph_orchestrator.ceph.with_keys(_csi_keys) }}

    - name: Remove the drivers' oldest users
      ceph_orchestrator.ceph.ceph_auth:
        fsid: "{{ ceph_fsid | default('') }}"
        users: "{{ csi_retired | ceph_orchestrator.ceph.absent_users }}"
      delegate_to: "{{ _cluster_admin_host }}"
      no_log: true
      when: csi_retired | length > 0
  rescue:
    - name: Report why there are no keys
      ansible.builtin.fail:
        msg: "{{ ansible_failed_result.msg | default('a task failed on another host') }}"
