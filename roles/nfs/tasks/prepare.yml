---
- name: Create the keys
  block:
    - name: Create the users of the NFS servers
      ceph_orchestrator.ceph.ceph_auth:
        fsid: "{{ ceph_fsid | default('') }}"
        users: "{{ nfs_servers | ceph_orchestrator.ceph.filled(_nfs_user) }}"
      register: _nfs_auth
      delegate_to: "{{ _cluster_quorum_host }}"
      no_log: true

    - name: Write the keyrings of the NFS servers
      ansible.builtin.import_role:
        name: ceph_orchestrator.ceph.daemon
        tasks_from: keyrings
        rolespec_validate: false
      vars:
        daemon_programs: [ganesha.nfsd]
        # `filled` copies the keyring template for each daemon, `with_objects` adds the Kubernetes resource that owns
        # the daemon, and `with_keys` adds its key.
        daemon_keyrings: >-
          {{ nfs_servers | ceph_orchestrator.ceph.filled(_nfs_keyring)
             | ceph_orchestrator.ceph.with_objects(nfs_servers)
             | ceph_orchestrator.ceph.with_keys(_nfs_auth['keys']) }}
  rescue:
    - name: Report why there are no keys
      ansible.builtin.fail:
        msg: "{{ ansible_failed_result.msg | default('a task failed on another host') }}"
