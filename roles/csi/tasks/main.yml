---
- name: Create the drivers' users
  ansible.builtin.import_tasks: prepare.yml
  tags: csi_prepare

- name: Give the drivers the mons' addresses
  ansible.builtin.import_tasks: run.yml
  tags: csi_run
