---
# `daemon_supervisor` is systemd or kubernetes.
- name: Remove the remaining files of the daemons
  ansible.builtin.include_tasks: "{{ daemon_supervisor }}_cleanup.yml"
