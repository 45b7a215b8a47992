---
# A failure is saved for the end of the play, so that the roles for the other kinds of object still run.
- name: Create, update and remove one kind of object
  block:
    - name: Run its role
      ansible.builtin.include_role:
        name: "ceph_orchestrator.ceph.{{ object_role }}"
        rolespec_validate: false  # validation would evaluate all of ceph_secrets
  rescue:
    - name: Save the failure for the final report
      ansible.builtin.set_fact:
        objects_lacking: >-
          {{ objects_lacking | default([]) + [ansible_failed_result.msg | default(ansible_failed_task.name)] }}
        objects_failures: "{{ ansible_failed_result.failures | default([]) }}"
      when: ansible_failed_result is defined  # after run_once, only one host has the error
