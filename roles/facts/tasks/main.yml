---
- name: Gather facts
  ansible.builtin.import_tasks: run.yml
  tags: facts_run
