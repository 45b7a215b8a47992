---
- name: Run the daemons
  ansible.builtin.include_tasks: "{{ daemon_supervisor }}.yml"
