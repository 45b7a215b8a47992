---
- name: Remove the cluster's files from this host
  ceph_orchestrator.ceph.ceph_host_files:
    fsid: "{{ daemon_fsid }}"
    data: "{{ daemon_data_removed }}"
    daemons: "{{ daemon_removed }}"
