---
- name: Hold, stop or start the daemons of this host
  ceph_orchestrator.ceph.ceph_systemd_shutdown:
    state: "{{ shutdown_state }}"
    units: "{{ shutdown_units }}"
    note: "{{ shutdown_note }}"
    types: "{{ shutdown_types }}"
