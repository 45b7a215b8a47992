---
- name: Write or remove config-key entries
  ceph_orchestrator.ceph.ceph_intent:
    fsid: "{{ ceph_fsid | default('') }}"
    intents: "{{ intents_stored | combine }}"
    removed: "{{ intents_removed }}"
    days: "{{ intents_days }}"
  delegate_to: "{{ _cluster_admin_host }}"
  run_once: true
