---
# If one store fails, the others are still processed. The last task reports the failure.
- name: Create or update the realms and zones of the object stores
  ceph_orchestrator.ceph.ceph_object_store:
    fsid: "{{ ceph_fsid | default('') }}"
    stores: "{{ object_stores_wanted }}"
    external: "{{ object_stores_external }}"
    # The lookup reads Secrets from `ceph_secrets`, and `named_secrets` returns only the values that are referred to.
    secrets: >-
      {{ object_stores_external | ceph_orchestrator.ceph.named_secrets(
           lookup('ceph_orchestrator.ceph.secrets', named_in=object_stores_external)) }}
    # External stores whose addresses and keys are deleted from the config-key store.
    forgotten: "{{ object_stores_forgotten }}"
  register: _object_stores_result
  ignore_errors: true
  delegate_to: "{{ _cluster_admin_host }}"
  run_once: true
  when: (object_stores_wanted + object_stores_external + object_stores_forgotten) | length > 0
  tags: object_stores_run

- name: Set the options that RGWs get from secrets
  when: object_stores_secret_settings | length > 0
  tags: object_stores_run
  block:
    - name: Set the secret options
      ceph_orchestrator.ceph.ceph_config:
        fsid: "{{ ceph_fsid | default('') }}"
        # `with_secrets` replaces each reference to a Secret by its value.
        settings: >-
          {{ object_stores_secret_settings | ceph_orchestrator.ceph.with_secrets(
               lookup('ceph_orchestrator.ceph.secrets', named_in=object_stores_secret_settings, required=true)) }}
      delegate_to: "{{ _cluster_admin_host }}"
      run_once: true
      no_log: true
  rescue:
    - name: Save the failure for the final report
      ansible.builtin.set_fact:
        _object_stores_errors: ["{{ ansible_failed_result.msg | default('a task failed on another host') }}"]

- name: Remove object stores
  ansible.builtin.include_tasks: absent.yml
  loop: "{{ object_stores_removed }}"
  loop_control:
    loop_var: _object_stores_store
    label: "{{ _object_stores_store.name }}"
  tags: object_stores_run

- name: Report the object stores that could not be created, updated or removed
  ansible.builtin.fail:
    msg: "{{ _object_stores_problems | select | unique | join('; ') }}"
  vars:
    _object_stores_problems: "{{ [_object_stores_result.msg | default('')] + _object_stores_errors | default([]) }}"
  when: _object_stores_result is failed or _object_stores_errors | default([]) | length > 0
  tags: object_stores_run
