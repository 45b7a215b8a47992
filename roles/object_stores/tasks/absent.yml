---
# Runs once for each store to remove (`_object_stores_store`). A store has the field `zone` only if it serves a zone
# that is not its own. Such a zone is not removed with the store.
# If a store cannot be removed, the reason is saved and the others are still removed. The role fails at its end.
- name: Remove one object store
  vars:
    _object_stores_to_remove:
      - name: "{{ _object_stores_store.name }}"
        pools: "{{ _object_stores_store.pools | default([]) }}"
        shared_pool: "{{ _object_stores_store.shared_pool | default('') }}"
        realm: "{{ _object_stores_store.realm | default('') }}"
        zonegroup: "{{ _object_stores_store.zonegroup | default('') }}"
        zone: "{{ _object_stores_store.zone | default('') }}"
    _object_stores_gateways: "{{ _object_stores_store.gateways | default([]) }}"
  block:
    # Check mode makes the module only check for buckets. The gateways still run, so users can still empty their
    # buckets.
    - name: Refuse to remove an object store that has buckets
      ceph_orchestrator.ceph.ceph_object_store:
        fsid: "{{ ceph_fsid | default('') }}"
        removed: "{{ _object_stores_to_remove }}"
      check_mode: true
      delegate_to: "{{ _cluster_admin_host }}"
      run_once: true

    # A running gateway would recreate the deleted pools.
    - name: Stop its RGWs
      ansible.builtin.include_role:
        name: ceph_orchestrator.ceph.daemon
        tasks_from: absent
        rolespec_validate: false
      when: _object_stores_gateways | length > 0
      vars:
        daemon_fsid: "{{ ceph_fsid | default('') }}"
        daemon_removed: >-
          {{ _object_stores_gateways | ceph_orchestrator.ceph.daemon_descriptions(_object_stores_absent_gateway) }}

    - name: Remove its realm, its zone and its pools
      ceph_orchestrator.ceph.ceph_object_store:
        fsid: "{{ ceph_fsid | default('') }}"
        removed: "{{ _object_stores_to_remove }}"
      delegate_to: "{{ _cluster_admin_host }}"
      run_once: true
      when: _object_stores_store.zone is not defined

    # This comes last. As long as a gateway's user exists, the next run sees that the removal is unfinished.
    - name: Remove the users of its RGWs, and their options
      ansible.builtin.include_role:
        name: ceph_orchestrator.ceph.rgw
        tasks_from: users_absent
        rolespec_validate: false
      when: _object_stores_gateways | length > 0 and inventory_hostname == ansible_play_hosts[0]
      vars:
        rgw_removed: "{{ _object_stores_gateways }}"
        rgw_removed_settings: "{{ _object_stores_store.settings | default([]) }}"

    - name: Remove the config-key entry that links the store to its zone
      ceph_orchestrator.ceph.ceph_object_store:
        fsid: "{{ ceph_fsid | default('') }}"
        forgotten: ["{{ _object_stores_store.name }}"]
      delegate_to: "{{ _cluster_admin_host }}"
      run_once: true
      when: _object_stores_store.zone is defined
  rescue:
    - name: Save why the object store was not removed
      ansible.builtin.set_fact:
        _object_stores_errors: >-
          {{ _object_stores_errors | default([]) + [ansible_failed_result.msg | default(ansible_failed_task.name)] }}
      when: ansible_failed_result is defined  # after run_once, only one host has the error
