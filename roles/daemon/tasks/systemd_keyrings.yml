---
- name: Write or remove the keyring files
  ceph_orchestrator.ceph.ceph_keyring:
    programs: "{{ daemon_programs }}"
    keyrings: "{{ daemon_keyrings }}"
  register: _daemon_written
  no_log: true

- name: Restart the daemons whose keys were replaced
  ceph_orchestrator.ceph.ceph_systemd_key:
    restarts: "{{ _daemon_written.rekeyed }}"
  when: _daemon_written.rekeyed | default([]) | length > 0
