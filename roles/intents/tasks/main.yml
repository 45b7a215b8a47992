---
# An intent is an entry in the mons' config-key store that later runs need, such as a user's request.
- name: Write or remove config-key entries
  ceph_orchestrator.ceph.ceph_intent:
    fsid: "{{ ceph_fsid | default('') }}"
    # A list of mappings from entry names to contents, merged into one mapping.
    intents: "{{ intents_stored | combine }}"
    removed: "{{ intents_removed }}"
    # The entries expire after so many days, or never with 0.
    days: "{{ intents_days }}"
  delegate_to: "{{ _cluster_admin_host }}"
  run_once: true
