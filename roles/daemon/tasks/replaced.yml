---
# Only for Kubernetes: on a host, the unit of such an OSD is removed.
- name: Mark the Deployments of OSDs that are replaced
  ceph_orchestrator.ceph.ceph_kubernetes_replacement:
    cluster: "{{ daemon_cluster }}"
    osds: "{{ daemon_replaced }}"
  delegate_to: "{{ _cluster_admin_host }}"
