---
# `budgets_released` lists the CRUSH buckets whose drain has ended. Their flag is unset.
- name: Set noout while a failure domain is drained
  ceph_orchestrator.ceph.ceph_osd_noout:
    fsid: "{{ ceph_fsid | default('') }}"
    present: "{{ _budgets_noout_buckets }}"
    absent: "{{ budgets_released }}"
  delegate_to: "{{ _cluster_admin_host }}"
  when: (_budgets_noout_buckets + budgets_released) | length > 0

- name: Write or remove the disruption budgets
  ansible.builtin.import_role:
    name: ceph_orchestrator.ceph.daemon
    tasks_from: services
    rolespec_validate: false
  vars:
    daemon_services: ["{{ _budgets_service }}"]
