---
- name: Run or remove the services in Kubernetes
  ceph_orchestrator.ceph.ceph_kubernetes_service:
    cluster: "{{ daemon_cluster }}"
    node: "{{ inventory_hostname }}"
    services: "{{ daemon_services }}"
  delegate_to: "{{ ceph_admin_host }}"
