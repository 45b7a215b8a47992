---
# The identity is the fsid and the keys of mon. and client.admin. `daemon_supervisor` is systemd or kubernetes.
- name: Write the cluster's identity
  ansible.builtin.include_tasks: "{{ daemon_supervisor }}_identity.yml"
