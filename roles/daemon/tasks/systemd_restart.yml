---
- name: Restart daemons under systemd
  ansible.builtin.systemd_service:
    name: "{{ item.type | ceph_orchestrator.ceph.unit(item.id) }}"
    state: restarted
  loop: "{{ daemon_instances | ceph_orchestrator.ceph.filled(_daemon_name) }}"
  loop_control:
    label: "{{ item.type }}.{{ item.id }}"
