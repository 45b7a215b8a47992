---
- name: Find the mons
  ansible.builtin.import_role:
    name: ceph_orchestrator.ceph.daemon
    tasks_from: members
    rolespec_validate: false
  when: ceph_mons is not defined
  tags: always

- name: Prepare the NFS clusters
  ansible.builtin.import_tasks: clusters.yml
  tags: nfs_prepare

- name: Create the keys of the NFS servers
  ansible.builtin.import_tasks: prepare.yml
  when: nfs_servers | length > 0
  tags: nfs_prepare

- name: Run the NFS servers
  ansible.builtin.import_tasks: run.yml
  when: nfs_servers | length > 0
  tags: nfs_run

- name: Remove NFS servers
  ansible.builtin.import_tasks: absent.yml
  tags: nfs_run

- name: Report the mgr module and the exports that failed
  ansible.builtin.fail:
    msg: "{{ [_nfs_module_result.msg | default(''), _nfs_exports_error | default('')] | select | join('; ') }}"
  when: _nfs_module_result | default({}) is failed or _nfs_exports_error is defined
  tags: nfs_run
