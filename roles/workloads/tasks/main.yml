---
- name: Write or remove the objects of drivers and gateways
  ceph_orchestrator.ceph.ceph_kubernetes_workload:
    cluster: "{{ daemon_cluster }}"
    workloads: "{{ workloads_wanted }}"
    descriptions: "{{ ceph_descriptions | default(omit) }}"
  delegate_to: "{{ _cluster_admin_host }}"
  run_once: true
  when: workloads_wanted | length > 0
  tags: workloads_run
