---
- name: Run the daemons as Deployments
  ceph_orchestrator.ceph.ceph_kubernetes_daemon:
    cluster: "{{ daemon_cluster }}"
    node: "{{ inventory_hostname }}"
    conf: "{{ daemon_conf }}"
    files: "{{ daemon_files + [_daemon_mgr_watcher_file, _daemon_encryption_file] }}"
    daemons: "{{ daemon_instances }}"
    pinned: "{{ ceph_pinned | default(omit) }}"
    metrics_port: "{{ ceph_metrics_port | default(omit) }}"
    descriptions: "{{ ceph_descriptions | default(omit) }}"
    wait: "{{ daemon_start_timeout }}"
  # The result for each daemon. The calling roles read it.
  register: daemon_kept
  delegate_to: "{{ ceph_admin_host }}"
