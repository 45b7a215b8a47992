---
- name: Run or remove the services under systemd
  ceph_orchestrator.ceph.ceph_systemd_service:
    services: "{{ daemon_services }}"
    descriptions: "{{ ceph_descriptions | default(omit) }}"
