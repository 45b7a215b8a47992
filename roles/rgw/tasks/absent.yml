---
- name: Remove the RGWs of this host
  ansible.builtin.import_role:
    name: ceph_orchestrator.ceph.daemon
    tasks_from: absent
    rolespec_validate: false
  vars:
    daemon_fsid: "{{ ceph_fsid | default('') }}"
    # `daemon_descriptions` turns each gateway into an entry with `state: absent`.
    daemon_removed: "{{ rgw_removed | ceph_orchestrator.ceph.daemon_descriptions(_rgw_absent) }}"

- name: Remove their users
  ansible.builtin.import_tasks: users_absent.yml
