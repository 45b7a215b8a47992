---
- name: Pin placement groups, or move the next ones
  ceph_orchestrator.ceph.ceph_move:
    fsid: "{{ ceph_fsid | default('') }}"
    action: "{{ move_action }}"
    share: "{{ move_share }}"
    hours: "{{ move_hours }}"
    replaced: "{{ move_replaced }}"
  delegate_to: "{{ _cluster_admin_host }}"
  run_once: true
