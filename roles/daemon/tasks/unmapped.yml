---
# `daemon_supervisor` is systemd or kubernetes.
- name: Tell the supervisor that mons were removed from the monmap
  ansible.builtin.include_tasks: "{{ daemon_supervisor }}_unmapped.yml"
