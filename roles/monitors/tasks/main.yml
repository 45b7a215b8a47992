---
- name: Tell Prometheus where the cluster's metrics are
  ansible.builtin.import_tasks: run.yml
  tags: monitors_run
