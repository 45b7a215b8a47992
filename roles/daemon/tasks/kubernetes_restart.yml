---
- name: Restart daemons in new pods
  ceph_orchestrator.ceph.ceph_kubernetes_restart:
    cluster: "{{ daemon_cluster }}"
    # `filled` reduces each daemon to its type and id.
    daemons: "{{ daemon_instances | ceph_orchestrator.ceph.filled(_daemon_name) }}"
    wait: "{{ daemon_start_timeout }}"
  delegate_to: "{{ ceph_admin_host }}"
