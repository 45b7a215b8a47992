---
- name: Remove the cluster from this host
  ansible.builtin.import_tasks: run.yml
  tags: cleanup_run
