---
# `daemon_supervisor` is systemd or kubernetes.
- name: Find the mons and mgrs that the hosts have
  ansible.builtin.include_tasks: "{{ daemon_supervisor }}_members.yml"
