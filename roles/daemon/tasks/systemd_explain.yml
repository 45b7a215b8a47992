---
- name: Read the daemons' state under systemd
  ceph_orchestrator.ceph.ceph_systemd_daemon_info:
    # `filled` reduces each daemon to its type and id.
    daemons: "{{ daemon_instances | ceph_orchestrator.ceph.filled(_daemon_name) }}"
  register: daemon_explained
