---
# Moves data to new OSDs at a limited pace. The action `hold` pins the placement groups, so that new OSDs start without
# data, and `advance` moves the next ones. `pause`, `undo` and `resume` control what a later `advance` does.
- name: Pin placement groups, or move the next ones
  ceph_orchestrator.ceph.ceph_move:
    fsid: "{{ ceph_fsid | default('') }}"
    action: "{{ move_action }}"
    # The share of objects that may be misplaced at a time, and the time of day during which data may move.
    share: "{{ move_share }}"
    hours: "{{ move_hours }}"
    # Destroyed OSDs whose ids are reused by new disks.
    replaced: "{{ move_replaced }}"
  delegate_to: "{{ _cluster_admin_host }}"
  run_once: true
