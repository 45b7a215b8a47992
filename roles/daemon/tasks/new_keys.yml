---
# `daemon_supervisor` is systemd or kubernetes.
- name: Store the new keys
  ansible.builtin.include_tasks: "{{ daemon_supervisor }}_new_keys.yml"
