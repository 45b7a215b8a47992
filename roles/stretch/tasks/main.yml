---
- name: Turn on stretch mode
  ceph_orchestrator.ceph.ceph_stretch_mode:
    fsid: "{{ ceph_fsid | default('') }}"
    locations: "{{ stretch_locations }}"
    tiebreaker: "{{ stretch_tiebreaker }}"
    rule: "{{ stretch_rule }}"
    root: "{{ stretch_root }}"
    sub_failure_domain: "{{ stretch_sub_failure_domain }}"
  delegate_to: "{{ ceph_admin_host | default(inventory_hostname) }}"
  run_once: true
