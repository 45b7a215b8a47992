---
- name: Write the disruption budgets
  ansible.builtin.import_tasks: run.yml
  tags: budgets_run
