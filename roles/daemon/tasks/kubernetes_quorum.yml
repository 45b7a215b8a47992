---
- name: Record that mons are in quorum
  ceph_orchestrator.ceph.ceph_kubernetes_quorum:
    cluster: "{{ daemon_cluster }}"
    mons: "{{ daemon_mons | map(attribute='name') }}"
  delegate_to: "{{ ceph_admin_host }}"
  run_once: true
