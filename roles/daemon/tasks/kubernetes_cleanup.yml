---
- name: Remove the cluster's data from this node
  when: daemon_data_removed
  block:
    - name: Read the fsid and key that identify the cluster's data
      ceph_orchestrator.ceph.ceph_kubernetes_identity_info:
        cluster: "{{ daemon_cluster }}"
        node: "{{ inventory_hostname }}"
        fsid: "{{ daemon_fsid }}"
      register: _daemon_stored_identity
      delegate_to: "{{ ceph_admin_host }}"
      no_log: true

    # This runs on the node, because its folder is mounted there.
    - name: Remove the data of the cluster
      ceph_orchestrator.ceph.ceph_kubernetes_host_data:
        root: /rook-data
        namespace: "{{ daemon_cluster.metadata.namespace }}"
        fsid: "{{ daemon_fsid }}"
        mon_key: "{{ _daemon_stored_identity.mon_key }}"
      no_log: true

    - name: Remove this node's mons from the namespace
      ceph_orchestrator.ceph.ceph_kubernetes_daemon:
        cluster: "{{ daemon_cluster }}"
        node: "{{ inventory_hostname }}"
        fsid: "{{ daemon_fsid }}"
        # `filled` turns each mon into an entry that removes it with its data.
        daemons: "{{ _daemon_stored_identity.mons | ceph_orchestrator.ceph.filled(_daemon_absent_mon) }}"
      delegate_to: "{{ ceph_admin_host }}"
      throttle: 1
  rescue:
    - name: Report what could not be removed
      ansible.builtin.fail:
        msg: "{{ ansible_failed_result.msg | default('a task failed on another host') }}"
