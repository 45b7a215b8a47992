---
- name: Keep the pools
  ceph_orchestrator.ceph.ceph_pool:
    fsid: "{{ ceph_fsid | default('') }}"
    pools: "{{ pools_wanted }}"
    removed: "{{ pools_removed }}"
    emptied: "{{ pools_emptied }}"
    rule_roots: "{{ pools_rule_roots }}"
    record: true
  delegate_to: "{{ _cluster_admin_host }}"
  run_once: true
  when: (pools_wanted + pools_removed) | length > 0 or pools_rule_roots | length > 0
  tags: pools_run
