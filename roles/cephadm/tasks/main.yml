---
- name: Change who manages the cluster
  ansible.builtin.include_tasks: "{{ cephadm_task }}.yml"
