---
- name: Read the keys of the realms
  ceph_orchestrator.ceph.ceph_credentials_info:
    fsid: "{{ ceph_fsid | default('') }}"
    realms: "{{ zones_secrets | map(attribute='owner.name') | list }}"
  register: _zones_keys
  delegate_to: "{{ _cluster_admin_host }}"
  run_once: true
  no_log: true

- name: Write the Secrets
  ansible.builtin.import_role:
    name: ceph_orchestrator.ceph.daemon
    tasks_from: secrets
    rolespec_validate: false
  vars:
    # `for_users` replaces the names in the `keys` of each Secret by the secret values. It omits a Secret if one of them
    # is missing.
    daemon_secrets: "{{ zones_secrets | ceph_orchestrator.ceph.for_users(_zones_keys.credentials) }}"
