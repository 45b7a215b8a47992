---
- name: Keep the namespaces in pools
  ceph_orchestrator.ceph.ceph_rados_namespace:
    fsid: "{{ ceph_fsid | default('') }}"
    namespaces: "{{ rados_namespaces_wanted }}"
    removed: "{{ rados_namespaces_removed }}"
  delegate_to: "{{ _cluster_admin_host }}"
  run_once: true
  when: (rados_namespaces_wanted + rados_namespaces_removed) | length > 0
  tags: rados_namespaces_run
