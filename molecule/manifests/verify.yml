---
- name: Check the inventory
  ansible.builtin.import_playbook: guard.yml

- name: Compare the cluster with the manifests
  hosts: localhost
  connection: local
  gather_facts: false
  vars_files: [vars/manifests.yml]
  environment: "{{ manifests_environment }}"
  tasks:
    - name: See that the plan is empty
      ansible.builtin.command:
        argv: "{{ [manifests_program, 'plan', '--output=json'] + manifests_arguments }}"
      register: verify_plan
      changed_when: false
      until: verify_plan.rc != 3  # a daemon that still starts blocks the plan
      retries: "{{ verify_retries | default(30) }}"
      delay: 2

    - name: Show the warnings about the manifests
      ansible.builtin.debug:
        var: verify_plan.stderr_lines
      when: verify_plan.stderr_lines | length > 0

    - name: Show the plan's notes, and see that no named host or disk is missing
      ansible.builtin.assert:
        that: item.code not in manifests_missing | difference(manifests_allowed_warnings | default([]))
        fail_msg: "Correct the name, or add {{ item.code }} to manifests_allowed_warnings"
        quiet: true
      loop: "{{ (verify_plan.stdout | from_json).notices }}"
      loop_control:
        label: "{{ item.code }}: {{ item.message }}"

    - name: See that the cluster is ready and healthy
      ansible.builtin.command:
        argv: "{{ [manifests_program, 'status', '--output=json'] + manifests_arguments }}"
      register: verify_status
      changed_when: false
      failed_when: >-
        verify_status.rc != 0
        or (verify_status.stdout | from_json).status.phase != 'Ready'
        or (verify_status.stdout | from_json).status.ceph.details | default({}) | list
           is not subset(manifests_lab_warnings + manifests_allowed_warnings | default([]))
      until: verify_status is not failed
      retries: "{{ verify_retries | default(30) }}"
      delay: 2

- name: Store data in the cluster
  hosts: all
  gather_facts: false
  become: true
  tasks:
    - name: Look for the admin's keyring
      ansible.builtin.stat:
        path: /etc/ceph/ceph.client.admin.keyring
      register: verify_keyring

    - name: Use each pool as a client
      delegate_to: >-
        {{ (ansible_play_hosts | map('extract', hostvars) | selectattr('verify_keyring.stat.exists')
            | first).inventory_hostname }}
      when: inventory_hostname == ansible_play_hosts[0]
      block:
        - name: List the pools
          ansible.builtin.command:
            argv: [ceph, osd, pool, ls, --format, json]
          register: verify_pools
          changed_when: false

        - name: Write an object, read it back and remove it
          ansible.builtin.shell:
            cmd: |
              set -e -o pipefail
              client=(timeout 60 rados --pool={{ item | quote }} --namespace=molecule)
              "${client[@]}" put verify /etc/ceph/ceph.conf
              "${client[@]}" get verify - | cmp - /etc/ceph/ceph.conf
              "${client[@]}" rm verify
            executable: /bin/bash
          loop: "{{ verify_pools.stdout | default('[]') | from_json }}"
          changed_when: false
