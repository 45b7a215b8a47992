---
# `daemon_supervisor` is systemd or kubernetes.
- name: Run the daemons
  ansible.builtin.include_tasks: "{{ daemon_supervisor }}.yml"
