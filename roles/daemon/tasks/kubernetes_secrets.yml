---
- name: Write or remove the applications' Secrets
  ceph_orchestrator.ceph.ceph_kubernetes_secret:
    cluster: "{{ daemon_cluster }}"
    secrets: "{{ daemon_secrets }}"
  delegate_to: "{{ ceph_admin_host }}"
  run_once: true
  no_log: true
