---
# Only mons are looked up. A mgr is not tied to a node, and each mgr name has only one Deployment.
- name: Read which mons the nodes have
  ceph_orchestrator.ceph.ceph_kubernetes_identity_info:
    cluster: "{{ daemon_cluster }}"
    node: "{{ _daemon_host }}"
  loop: "{{ _daemon_hosts_to_query }}"
  loop_control:
    loop_var: _daemon_host
  register: _daemon_host_reports
  delegate_to: "{{ ceph_admin_host }}"
  run_once: true
  no_log: true
  when: ceph_mons is not defined

- name: Name the daemons
  ansible.builtin.import_tasks: names.yml
