---
- name: Remove old crash reports
  ansible.builtin.import_tasks: run.yml
  tags: pruner_run
