---
- name: Remove the daemons from systemd
  ceph_orchestrator.ceph.ceph_systemd_daemon:
    fsid: "{{ daemon_fsid }}"
    daemons: "{{ daemon_removed }}"
    wait: "{{ daemon_stop_timeout }}"
