---
- name: Check the inventory
  ansible.builtin.import_playbook: guard.yml

- name: Make the hosts match the manifests
  hosts: localhost
  connection: local
  gather_facts: false
  vars_files: [vars/manifests.yml]
  tasks:
    - name: Apply the manifests
      ansible.builtin.import_tasks: tasks/run.yml
