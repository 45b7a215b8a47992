---
# `daemon_supervisor` is systemd or kubernetes.
- name: Ask the supervisor why daemons are not ready
  ansible.builtin.include_tasks: "{{ daemon_supervisor }}_explain.yml"
