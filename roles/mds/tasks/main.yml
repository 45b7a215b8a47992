---
- name: Find the mons
  ansible.builtin.import_role:
    name: ceph_orchestrator.ceph.daemon
    tasks_from: members
    rolespec_validate: false
  when: ceph_mons is not defined
  tags: always

- name: Create the MDS's keys
  ansible.builtin.import_tasks: prepare.yml
  tags: mds_prepare

- name: Run the MDS
  ansible.builtin.import_tasks: run.yml
  tags: mds_run
