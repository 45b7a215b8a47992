---
- name: Create, update and remove the users and their keyrings
  ansible.builtin.import_tasks: run.yml
  tags: clients_run
