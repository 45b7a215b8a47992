---
- name: Remove the daemons' Deployments
  ceph_orchestrator.ceph.ceph_kubernetes_daemon:
    cluster: "{{ daemon_cluster }}"
    node: "{{ inventory_hostname }}"
    fsid: "{{ daemon_fsid }}"
    daemons: "{{ daemon_removed }}"
    wait: "{{ daemon_stop_timeout }}"
  delegate_to: "{{ ceph_admin_host }}"
