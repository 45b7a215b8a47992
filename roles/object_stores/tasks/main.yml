---
- name: Keep the realms and zones of the object stores
  ceph_orchestrator.ceph.ceph_object_store:
    fsid: "{{ ceph_fsid | default('') }}"
    stores: "{{ object_stores_wanted }}"
  delegate_to: "{{ _cluster_admin_host }}"
  run_once: true
  when: object_stores_wanted | length > 0
  tags: object_stores_run

- name: Remove object stores
  ansible.builtin.include_tasks: absent.yml
  loop: "{{ object_stores_removed }}"
  loop_control:
    loop_var: _object_stores_one
    label: "{{ _object_stores_one.name }}"
  tags: object_stores_run

- name: Report what keeps object stores
  ansible.builtin.fail:
    msg: "{{ _object_stores_kept | unique | join('; ') }}"
  when: _object_stores_kept | default([]) | length > 0
  tags: object_stores_run
