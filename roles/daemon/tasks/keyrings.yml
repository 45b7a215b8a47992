---
# `daemon_supervisor` is systemd or kubernetes.
- name: Write or remove the keyrings
  ansible.builtin.include_tasks: "{{ daemon_supervisor }}_keyrings.yml"
