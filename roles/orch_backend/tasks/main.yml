---
- name: Turn the backend of ceph orch on or off
  ceph_orchestrator.ceph.ceph_orch_backend:
    fsid: "{{ ceph_fsid | default('') }}"
    enabled: "{{ orch_backend_enabled }}"
  delegate_to: "{{ _cluster_admin_host }}"
  run_once: true
