---
# `cephadm_task` is take_over (from cephadm) or hand_back (to cephadm).
- name: Change who manages the cluster
  ansible.builtin.include_tasks: "{{ cephadm_task }}.yml"
