---
# The identity is the fsid and the keys of mon. and client.admin. `daemon_supervisor` is systemd or kubernetes.
- name: Read the cluster's identity
  ansible.builtin.include_tasks: "{{ daemon_supervisor }}_identity_info.yml"
