---
# `daemon_supervisor` is systemd or kubernetes.
- name: Restart running daemons
  ansible.builtin.include_tasks: "{{ daemon_supervisor }}_restart.yml"
