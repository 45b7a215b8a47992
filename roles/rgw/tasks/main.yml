---
- name: Find the mons
  ansible.builtin.import_role:
    name: ceph_orchestrator.ceph.daemon
    tasks_from: members
    rolespec_validate: false
  when: ceph_mons is not defined
  tags: always

- name: Create the RGWs' keys
  ansible.builtin.import_tasks: prepare.yml
  when: _rgw_daemons | length > 0
  tags: rgw_prepare

- name: Run the RGWs
  ansible.builtin.import_tasks: run.yml
  when: _rgw_daemons | length > 0
  tags: rgw_run

- name: Remove surplus RGWs
  ansible.builtin.import_tasks: absent.yml
  when: rgw_removed | length > 0
  tags: rgw_run
