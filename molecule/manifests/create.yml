---
- name: Look for the manifests before hosts are made
  hosts: localhost
  connection: local
  gather_facts: false
  vars_files: [vars/manifests.yml]
  tasks:
    - name: See that the manifests exist
      ansible.builtin.assert:
        that: item.value | length > 0 and ([manifests_project, item.value] | path_join) is exists
        fail_msg: >-
          {{ item.key }} is '{{ item.value }}', which does not exist. Name a file or folder, absolute or from
          {{ manifests_project }}
        quiet: true
      loop:
        - {key: CEPH_MANIFESTS, value: "{{ manifests_wanted }}"}
        - {key: CEPH_MANIFESTS_BEFORE, value: "{{ manifests_before or '.' }}"}

    # Without an inventory, `status` only reads the manifests. Exit code 2 says that they are invalid.
    - name: See that the manifests are valid
      ansible.builtin.command:
        argv: >-
          {{ [manifests_program, 'status', '--filename', [manifests_project, manifests_wanted] | path_join]
             + manifests_options | default([]) }}
      environment: "{{ manifests_environment }}"
      register: manifests_read
      changed_when: false
      failed_when: manifests_read.rc == 2

- name: Make the hosts
  ansible.builtin.import_playbook: ../shared/create.yml
