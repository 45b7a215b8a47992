---
# `ceph_targets` is defined only if the orchestrator runs this role. In a user's own playbook, the lists of mons
# (`ceph_mons`) and mgrs (`mgr_daemons`) may be missing. The role `daemon` then asks the hosts which ones they have.
# `_mgr_group` (vars/main.yml) lists the hosts that should have a mgr: the group `mgrs` and the hosts of the play.
- name: Find the mons and mgrs
  ansible.builtin.import_role:
    name: ceph_orchestrator.ceph.daemon
    tasks_from: members
    rolespec_validate: false
  when: ceph_mons is not defined or (mgr_daemons is not defined and ceph_targets is not defined)
  vars:
    daemon_mgr_hosts: "{{ [] if ceph_targets is defined else _mgr_group }}"
  tags: always

- name: Write the keyrings
  ansible.builtin.import_tasks: keyrings.yml
  tags: mgr_prepare

- name: Enable the mgr modules
  ansible.builtin.import_tasks: modules.yml
  tags: mgr_run

- name: Start the mgrs
  ansible.builtin.import_tasks: start.yml
  tags: mgr_run

- name: Set up the dashboard
  ansible.builtin.include_tasks: dashboard.yml
  when: mgr_dashboard | length > 0
  tags: mgr_run

- name: Report the mgr modules that failed
  ansible.builtin.fail:
    msg: "{{ _mgr_modules_result.msg | default('a mgr module could not be enabled or disabled') }}"
  run_once: true
  when: _mgr_modules_result is failed
  tags: mgr_run
