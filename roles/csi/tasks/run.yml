---
- name: Write the configuration of the CSI drivers
  ansible.builtin.import_role:
    name: ceph_orchestrator.ceph.daemon
    tasks_from: services
    rolespec_validate: false
  vars:
    daemon_services: ["{{ _csi_service }}"]
