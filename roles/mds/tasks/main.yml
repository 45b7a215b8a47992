---
- name: Make the MDS's keys
  ansible.builtin.import_tasks: prepare.yml
  tags: mds_prepare

- name: Run the MDS
  ansible.builtin.import_tasks: run.yml
  tags: mds_run
