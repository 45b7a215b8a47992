---
# The module hides URIs and passwords. With no_log, its errors would be lost too.
- name: Create, update and remove topics and notifications
  ceph_orchestrator.ceph.ceph_bucket_notification:
    fsid: "{{ ceph_fsid | default('') }}"
    namespace: "{{ daemon_cluster.metadata.namespace | default('') }}"
    # The lookup reads Secrets from `ceph_secrets`, and `named_secrets` returns only the values that are referred to.
    secrets: >-
      {{ notifications_topics | ceph_orchestrator.ceph.named_secrets(
           lookup('ceph_orchestrator.ceph.secrets', named_in=notifications_topics)) }}
    topics: "{{ notifications_topics }}"
    notifications: "{{ notifications_wanted }}"
  delegate_to: "{{ _cluster_admin_host }}"
  run_once: true
  when: (notifications_topics + notifications_wanted) | length > 0
  tags: notifications_run
