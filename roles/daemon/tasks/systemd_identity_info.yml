---
# The identity is the fsid and the keys of mon. and client.admin.
- name: Read the identity on each host
  ceph_orchestrator.ceph.ceph_identity_info:
    fsid: "{{ daemon_fsid }}"
  register: daemon_identity
  no_log: true

- name: Read the identity on the admin host
  ceph_orchestrator.ceph.ceph_identity_info:
    fsid: "{{ daemon_fsid }}"
  register: daemon_admin_identity
  delegate_to: "{{ daemon_admin_host }}"
  run_once: true
  no_log: true
  when: daemon_admin_host not in ansible_play_hosts
