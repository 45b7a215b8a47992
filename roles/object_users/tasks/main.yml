---
- name: Create, update and remove the users of the object stores
  ceph_orchestrator.ceph.ceph_object_user:
    fsid: "{{ ceph_fsid | default('') }}"
    users: "{{ object_users_wanted }}"
    # The lookup reads Secrets from `ceph_secrets`, and `named_secrets` returns only the values that are referred to.
    secrets: >-
      {{ object_users_wanted | ceph_orchestrator.ceph.named_secrets(
           lookup('ceph_orchestrator.ceph.secrets', named_in=object_users_wanted)) }}
    removed: "{{ object_users_removed }}"
    accounts: "{{ object_users_accounts }}"
    removed_accounts: "{{ object_users_removed_accounts }}"
  register: _object_users_result
  # If one user is refused, the others still get their Secrets. The failure is reported at the end.
  ignore_errors: "{{ object_users_secrets | length > 0 }}"
  delegate_to: "{{ _cluster_admin_host }}"
  run_once: true
  when: >-
    (object_users_wanted + object_users_removed + object_users_accounts + object_users_removed_accounts) | length > 0
  tags: object_users_run

- name: Give applications the keys of their users
  ansible.builtin.import_tasks: secrets.yml
  when: object_users_secrets | length > 0
  tags: object_users_run
