---
# `daemon_supervisor` is systemd or kubernetes.
- name: Tell the supervisor that mons are in quorum
  ansible.builtin.include_tasks: "{{ daemon_supervisor }}_quorum.yml"
