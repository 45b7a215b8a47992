---
- name: Write or remove the keyrings' Secrets
  ceph_orchestrator.ceph.ceph_kubernetes_keyring:
    cluster: "{{ daemon_cluster }}"
    # `filled` reduces each keyring to its entity, key and state. `with_objects` adds the Kubernetes resource that owns
    # it, if any.
    keyrings: >-
      {{ daemon_keyrings | ceph_orchestrator.ceph.filled(_daemon_keyring)
         | ceph_orchestrator.ceph.with_objects(daemon_keyrings) }}
  delegate_to: "{{ ceph_admin_host }}"
  register: _daemon_written
  no_log: true

- name: Restart the daemons whose keys were replaced
  ceph_orchestrator.ceph.ceph_kubernetes_key:
    cluster: "{{ daemon_cluster }}"
    restarts: "{{ _daemon_written.rekeyed }}"
  delegate_to: "{{ ceph_admin_host }}"
  when: _daemon_written.rekeyed | default([]) | length > 0
