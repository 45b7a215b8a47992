---
- name: Write the new keys into the Secrets, and restart the daemons that need it
  ceph_orchestrator.ceph.ceph_kubernetes_key:
    cluster: "{{ daemon_cluster }}"
    new_keys: "{{ daemon_new_keys }}"
    restarts: "{{ daemon_restarts }}"
  delegate_to: "{{ ceph_admin_host }}"
  run_once: true
  no_log: true
