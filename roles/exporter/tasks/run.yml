---
- name: Run or remove the exporter
  ansible.builtin.import_role:
    name: ceph_orchestrator.ceph.daemon
    tasks_from: services
    rolespec_validate: false
  vars:
    daemon_services: ["{{ _exporter_service }}"]
