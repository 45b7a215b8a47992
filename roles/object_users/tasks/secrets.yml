---
- name: Read the keys of the users
  ceph_orchestrator.ceph.ceph_credentials_info:
    fsid: "{{ ceph_fsid | default('') }}"
    # The users whose keys go into Secrets, without the `foreign` ones: somebody else created those, and they were not
    # taken over.
    object_users: >-
      {{ object_users_shown
         | rejectattr('name', 'in', _object_users_result.foreign | default([]) | map(attribute='name') | list) | list }}
    # Also list each user as STORE/NAME.
    by_store: true
    # Skip a user without a key, instead of failing.
    lenient: true
  register: _object_users_keys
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
    daemon_secrets: "{{ object_users_secrets | ceph_orchestrator.ceph.for_users(_object_users_keys.credentials) }}"

- name: Report the users that were refused
  ansible.builtin.fail:
    msg: "{{ _object_users_result.msg }}"
  run_once: true
  when: _object_users_result is failed
