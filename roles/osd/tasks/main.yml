---
- name: Find the mons
  ansible.builtin.import_role:
    name: ceph_orchestrator.ceph.daemon
    tasks_from: members
    rolespec_validate: false
  when: ceph_mons is not defined
  tags: always

- name: Check the devices before anything is changed
  ansible.builtin.import_tasks: preflight.yml
  when: osd_claimed | length == 0
  tags: osd_preflight

- name: Make OSDs on blank devices
  ansible.builtin.import_tasks: prepare.yml
  when: osd_claimed | length == 0
  tags: osd_prepare

- name: Update the keys of OSDs
  ansible.builtin.import_tasks: keys.yml
  when: osd_rekeyed | length > 0
  tags: osd_run

- name: Run the OSDs
  ansible.builtin.import_tasks: run.yml
  tags: osd_run
