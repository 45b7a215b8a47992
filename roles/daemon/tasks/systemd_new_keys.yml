---
- name: Write the new keys into the keyrings, and restart the daemons that need it
  ceph_orchestrator.ceph.ceph_systemd_key:
    new_keys: "{{ daemon_new_keys }}"
    restarts: "{{ daemon_restarts }}"
  no_log: true
