---
- name: Keep the groups for subvolumes
  ceph_orchestrator.ceph.ceph_subvolume_group:
    fsid: "{{ ceph_fsid | default('') }}"
    groups: "{{ subvolume_groups_wanted }}"
    removed: "{{ subvolume_groups_removed }}"
  delegate_to: "{{ _cluster_admin_host }}"
  run_once: true
  when: (subvolume_groups_wanted + subvolume_groups_removed) | length > 0
  tags: subvolume_groups_run
