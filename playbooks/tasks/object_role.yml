---
# What one kind of object lacks is noted, so that the other kinds still get theirs.
- name: Keep one kind of object
  block:
    - name: Run its role
      ansible.builtin.include_role:
        name: "ceph_orchestrator.ceph.{{ object_role }}"
        rolespec_validate: false  # the check would evaluate all of ceph_secrets
  rescue:
    - name: Note what is lacking
      ansible.builtin.set_fact:
        objects_lacking: >-
          {{ objects_lacking | default([]) + [ansible_failed_result.msg | default(ansible_failed_task.name)] }}
        objects_failures: "{{ ansible_failed_result.failures | default([]) }}"
      when: ansible_failed_result is defined  # after run_once, only one host has the error
