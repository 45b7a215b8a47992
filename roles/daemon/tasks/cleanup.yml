---
- name: Remove what the daemons left
  ansible.builtin.include_tasks: "{{ daemon_supervisor }}_cleanup.yml"
