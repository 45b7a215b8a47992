---
- name: Read the state of the daemons' pods
  ceph_orchestrator.ceph.ceph_kubernetes_daemon_info:
    cluster: "{{ daemon_cluster }}"
    # `filled` reduces each daemon to its type and id.
    daemons: "{{ daemon_instances | ceph_orchestrator.ceph.filled(_daemon_name) }}"
  register: daemon_explained
  delegate_to: "{{ ceph_admin_host }}"
