---
- name: Set up the rotation of logs
  ansible.builtin.import_tasks: run.yml
  tags: logrotate_run
