---
- name: Read the keys of the users
  ceph_orchestrator.ceph.ceph_credentials_info:
    fsid: "{{ ceph_fsid | default('') }}"
    # A user that somebody else created gets no Secret, unless it was taken over.
    object_users: >-
      {{ object_users_shown
         | rejectattr('name', 'in', _object_users_made.foreign | default([]) | map(attribute='name') | list) | list }}
    by_store: true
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
    daemon_secrets: "{{ object_users_secrets | ceph_orchestrator.ceph.for_users(_object_users_keys.credentials) }}"

- name: Report the users that were refused
  ansible.builtin.fail:
    msg: "{{ _object_users_made.msg }}"
  run_once: true
  when: _object_users_made is failed
