---
- name: Write or remove the keyrings' Secrets
  ceph_orchestrator.ceph.ceph_kubernetes_keyring:
    cluster: "{{ daemon_cluster }}"
    keyrings: >-
      {{ daemon_keyrings | ceph_orchestrator.ceph.filled(_daemon_keyring)
         | ceph_orchestrator.ceph.with_objects(daemon_keyrings) }}
  delegate_to: "{{ ceph_admin_host }}"
  no_log: true
