---
- name: Write the cluster's identity
  ansible.builtin.include_tasks: "{{ daemon_supervisor }}_identity.yml"
