---
- name: Run the NFS servers of this host
  ansible.builtin.import_role:
    name: ceph_orchestrator.ceph.daemon
    rolespec_validate: false
  vars:
    daemon_conf: "{{ _nfs_conf }}"
    daemon_instances: "{{ _nfs_instances }}"
    daemon_ports: "{{ nfs_servers | ceph_orchestrator.ceph.tcp_ports }}"
    daemon_serve_timeout: "{{ nfs_timeout }}"
