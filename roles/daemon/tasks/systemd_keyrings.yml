---
- name: Write or remove the keyring files
  ceph_orchestrator.ceph.ceph_keyring:
    programs: "{{ daemon_programs }}"
    keyrings: "{{ daemon_keyrings }}"
  no_log: true
