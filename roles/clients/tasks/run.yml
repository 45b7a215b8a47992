---
# If Ceph refuses one user, the others are still processed. The last task reports the failure.
- name: Create and remove the users
  ceph_orchestrator.ceph.ceph_auth:
    fsid: "{{ ceph_fsid | default('') }}"
    ciphers: "{{ clients_ciphers }}"
    # `absent_users` turns names into entries with `state: absent`. With `noted`, the module stores in the cluster that
    # we created the user.
    users: >-
      {{ (clients_wanted + clients_removed | ceph_orchestrator.ceph.absent_users)
         | map('combine', {'noted': true}) | list }}
  register: _clients_auth
  delegate_to: "{{ _cluster_admin_host }}"
  run_once: true
  no_log: true
  ignore_errors: true
  when: (clients_wanted + clients_removed) | length > 0

- name: Write the keyrings
  ceph_orchestrator.ceph.ceph_keyring:
    # Add the files to the host's index of application keyrings, from which facts are gathered.
    noted: true
    # Only the keyrings of users that exist. `with_keys` adds the key of each.
    keyrings: >-
      {{ clients_keyrings | selectattr('entity', 'in', _clients_existing_users) | map('combine', {'owner': 'root'})
         | ceph_orchestrator.ceph.with_keys(_clients_keys) }}
  vars:
    _clients_keys: "{{ _clients_auth['keys'] | default({}) }}"
    # In check mode a new user has no key yet.
    _clients_existing_users: "{{ clients_wanted | map(attribute='entity') if ansible_check_mode else _clients_keys }}"
  no_log: true
  when: clients_keyrings | length > 0

# A user that may still exist keeps its keyrings. After a failure that names no user, that may be any of them.
- name: Remove the keyrings of removed users
  ceph_orchestrator.ceph.ceph_keyring:
    noted: true
    keyrings: >-
      {{ clients_keyrings_removed | rejectattr('entity', 'in', _clients_refused_users)
         | map('combine', {'state': 'absent'}) | list }}
  vars:
    _clients_refused_users: >-
      {{ _clients_auth.failures | default([]) | map(attribute='object') | map('regex_replace', '^user ', '') | list }}
  when: clients_keyrings_removed | length > 0 and (_clients_auth is not failed or _clients_auth.failures is defined)

- name: Write the Secrets
  when: clients_secrets | length > 0
  block:
    - name: Write the Secrets of the users that exist
      ansible.builtin.import_role:
        name: ceph_orchestrator.ceph.daemon
        tasks_from: secrets
        rolespec_validate: false
      vars:
        # `for_users` replaces the names in the `keys` of each Secret by the secret values. It omits a Secret if one of
        # them is missing.
        daemon_secrets: "{{ clients_secrets | ceph_orchestrator.ceph.for_users(_clients_auth['keys'] | default({})) }}"
  rescue:
    - name: Save the failure for the final report
      ansible.builtin.set_fact:
        _clients_secrets_error: "{{ ansible_failed_result.msg }}"
        _clients_failures: "{{ ansible_failed_result.failures | default([]) }}"
      when: ansible_failed_result is defined  # after run_once, only one host has the error

- name: Save the failures, which no_log has hidden
  ansible.builtin.set_fact:
    _clients_failures: "{{ _clients_auth.failures }}"
  when: _clients_auth.failures is defined

- name: Report what was refused
  ansible.builtin.fail:
    msg: "{{ _clients_errors | select | join('; ') }}"
  vars:
    _clients_errors: ["{{ _clients_auth.msg | default('') }}", "{{ _clients_secrets_error | default('') }}"]
  run_once: true
  when: _clients_auth is failed or _clients_secrets_error is defined
