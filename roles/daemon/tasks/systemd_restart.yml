---
- name: Restart daemons under systemd
  ceph_orchestrator.ceph.ceph_systemd_restart:
    # `filled` reduces each daemon to its type and id.
    daemons: "{{ daemon_instances | ceph_orchestrator.ceph.filled(_daemon_name) }}"
