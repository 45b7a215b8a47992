---
- name: Read the version of logrotate
  ansible.builtin.command:
    argv: [/usr/sbin/logrotate, --version]
  register: _logrotate_version_output
  changed_when: false
  check_mode: false
  failed_when: false

- name: Remove rules that an old logrotate cannot read
  ansible.builtin.file:
    path: "{{ _logrotate_shared_path }}"
    state: absent
  when: not _logrotate_has_ignoreduplicates

- name: Start or stop the rotation of logs
  ansible.builtin.import_role:
    name: ceph_orchestrator.ceph.daemon
    tasks_from: services
    rolespec_validate: false
  vars:
    daemon_services: ["{{ _logrotate_service }}"]
