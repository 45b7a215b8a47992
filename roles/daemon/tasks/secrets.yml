---
# `daemon_supervisor` is systemd or kubernetes.
- name: Write or remove the Secrets of applications
  ansible.builtin.include_tasks: "{{ daemon_supervisor }}_secrets.yml"
