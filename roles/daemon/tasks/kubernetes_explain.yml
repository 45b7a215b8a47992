---
- name: Read the state of the daemons' pods
  ceph_orchestrator.ceph.ceph_kubernetes_daemon_info:
    cluster: "{{ daemon_cluster }}"
    daemons: "{{ daemon_instances | ceph_orchestrator.ceph.filled(_daemon_name) }}"
  register: daemon_explained
  delegate_to: "{{ ceph_admin_host }}"
