---
- name: Find the mons and mgrs
  ansible.builtin.import_role:
    name: ceph_orchestrator.ceph.daemon
    tasks_from: members
    rolespec_validate: false
  when: ceph_mons is not defined or (mgr_daemons is not defined and ceph_targets is not defined)
  vars:
    daemon_mgr_hosts: "{{ [] if ceph_targets is defined else _mgr_group }}"
  tags: always

- name: Make the mgrs' keys
  ansible.builtin.import_tasks: prepare.yml
  tags: mgr_prepare

- name: Run the mgrs
  ansible.builtin.import_tasks: run.yml
  tags: mgr_run
