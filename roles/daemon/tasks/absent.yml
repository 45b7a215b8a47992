---
# `daemon_supervisor` is systemd or kubernetes.
- name: Remove the daemons
  ansible.builtin.include_tasks: "{{ daemon_supervisor }}_absent.yml"
