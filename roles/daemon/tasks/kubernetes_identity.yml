---
# The identity is the fsid and the keys of mon. and client.admin.
- name: Write the identity into the namespace, and give each mon its address
  ceph_orchestrator.ceph.ceph_kubernetes_identity:
    cluster: "{{ daemon_cluster }}"
    fsid: "{{ daemon_fsid }}"
    mon_key: "{{ daemon_mon_key }}"
    admin_key: "{{ daemon_admin_key }}"
    # `filled` reduces each mon to its name, host and address.
    mons: "{{ daemon_mons | ceph_orchestrator.ceph.filled(_daemon_mon) }}"
  register: daemon_addresses
  delegate_to: "{{ ceph_admin_host }}"
  run_once: true
  no_log: true
