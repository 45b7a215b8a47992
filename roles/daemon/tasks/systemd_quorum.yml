---
# Only now: if the creation fails, its mons must not start again after a reboot.
- name: Enable the mons of a new cluster
  ansible.builtin.systemd_service:
    name: "{{ item.unit }}"
    enabled: true
  loop: "{{ daemon_kept.daemons | default([]) }}"
  loop_control:
    label: "{{ item.name }}"
  when: not daemon_enabled
