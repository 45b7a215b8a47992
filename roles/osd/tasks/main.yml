---
- name: Find the mons
  ansible.builtin.import_role:
    name: ceph_orchestrator.ceph.daemon
    tasks_from: members
    rolespec_validate: false
  when: ceph_mons is not defined
  tags: always

# `osd_claimed` lists OSDs on PersistentVolumeClaims. A run for those does not touch the node's disks.
- name: Check the devices before anything is changed
  ansible.builtin.import_tasks: preflight.yml
  when: osd_claimed | length == 0
  tags: osd_preflight

- name: Prepare OSDs on blank devices
  ansible.builtin.import_tasks: prepare.yml
  when: osd_claimed | length == 0
  tags: osd_prepare

# `osd_rekeyed` lists the OSDs of this host whose key was changed in Ceph.
- name: Update the keyrings of OSDs
  ansible.builtin.import_tasks: keyrings.yml
  when: osd_rekeyed | length > 0
  tags: osd_run

- name: Activate the OSDs
  ansible.builtin.import_tasks: activate.yml
  tags: osd_run
