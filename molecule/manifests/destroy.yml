---
- name: Forget the throw-away cluster
  hosts: localhost
  connection: local
  gather_facts: false
  vars_files: [vars/manifests.yml]
  tasks:
    - name: Remove the orchestrator's state
      ansible.builtin.file:
        path: "{{ manifests_environment.XDG_STATE_HOME }}"
        state: absent

- name: Remove the hosts
  ansible.builtin.import_playbook: ../shared/destroy.yml
