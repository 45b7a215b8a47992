---
- name: Read the daemons' state under systemd
  ceph_orchestrator.ceph.ceph_systemd_daemon_info:
    daemons: "{{ daemon_instances | ceph_orchestrator.ceph.filled(_daemon_name) }}"
  register: daemon_explained
