---
requires_ansible: ">=2.16.14,!=2.17.0,!=2.17.1,!=2.17.2,!=2.17.3,!=2.17.4,!=2.17.5,!=2.17.6,!=2.18.0"
plugin_routing:
  # In the operator, these run inside Ansible's worker: plugins/plugin_utils/in_process.py.
  modules:
    ceph_auth: &in_process
      action_plugin: ceph_orchestrator.ceph.in_process
    ceph_bucket_claim: *in_process
    ceph_config: *in_process
    ceph_dashboard: *in_process
    ceph_filesystem: *in_process
    ceph_health_mute: *in_process
    ceph_intent: *in_process
    ceph_key_rotation: *in_process
    ceph_kubernetes_bucket_claim: *in_process
    ceph_kubernetes_daemon: *in_process
    ceph_kubernetes_daemon_info: *in_process
    ceph_kubernetes_identity: *in_process
    ceph_kubernetes_identity_info: *in_process
    ceph_kubernetes_key: *in_process
    ceph_kubernetes_keyring: *in_process
    ceph_kubernetes_quorum: *in_process
    ceph_kubernetes_replacement: *in_process
    ceph_kubernetes_restart: *in_process
    ceph_kubernetes_secret: *in_process
    ceph_kubernetes_service: *in_process
    ceph_mgr_module: *in_process
    ceph_mirroring: *in_process
    ceph_mon: *in_process
    ceph_move: *in_process
    ceph_nfs: *in_process
    ceph_nfs_export: *in_process
    ceph_object_store: *in_process
    ceph_object_user: *in_process
    ceph_object_zone: *in_process
    ceph_orch_backend: *in_process
    ceph_osd_device_class: *in_process
    ceph_osd_noout: *in_process
    ceph_osd_ok_to_stop_info: *in_process
    ceph_osd_weight: *in_process
    ceph_pool: *in_process
    ceph_rados_namespace: *in_process
    ceph_ready_info: *in_process
    ceph_restart: *in_process
    ceph_retirement: *in_process
    ceph_subvolume_group: *in_process
