---
- name: Find the mons
  ansible.builtin.import_role:
    name: ceph_orchestrator.ceph.daemon
    tasks_from: members
    rolespec_validate: false
  when: ceph_mons is not defined
  tags: always

- name: Run the daemons of each type
  ansible.builtin.include_tasks: run.yml
  loop: "{{ mirror_daemons_present | map(attribute='type') | unique }}"
  loop_control:
    loop_var: _mirror_daemons_type

- name: Remove daemons and their users
  ansible.builtin.include_tasks: absent.yml
  when: (mirror_daemons_removed + mirror_daemons_removed_users) | length > 0
