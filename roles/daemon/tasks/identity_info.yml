---
- name: Read the cluster's identity
  ansible.builtin.include_tasks: "{{ daemon_supervisor }}_identity_info.yml"
