---
# The OSD's disk is not changed, and the OSD remains in the OSD map, so it can be started again.
- name: Remove the OSDs of this host
  ansible.builtin.import_role:
    name: ceph_orchestrator.ceph.daemon
    tasks_from: absent
    rolespec_validate: false
  when: osd_removed | length > 0
  vars:
    daemon_fsid: "{{ ceph_fsid | default('') }}"
    # `filled` turns each OSD into an entry with `state: absent`.
    daemon_removed: "{{ osd_removed | ceph_orchestrator.ceph.filled(_osd_absent) }}"
