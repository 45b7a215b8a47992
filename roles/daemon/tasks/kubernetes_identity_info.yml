---
# The identity is the fsid and the keys of mon. and client.admin.
- name: Read the identity in the namespace
  ceph_orchestrator.ceph.ceph_kubernetes_identity_info:
    cluster: "{{ daemon_cluster }}"
    node: "{{ inventory_hostname }}"
    fsid: "{{ daemon_fsid }}"
  register: daemon_identity
  delegate_to: "{{ ceph_admin_host }}"
  no_log: true
