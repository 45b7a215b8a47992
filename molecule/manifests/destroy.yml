---
- name: Forget the throw-away cluster
  hosts: localhost
  connection: local
  gather_facts: false
  vars_files: [vars/manifests.yml]
  tasks:
    - name: Remove the orchestrator's state and the hosts' addresses
      ansible.builtin.file:
        path: "{{ item }}"
        state: absent
      loop: ["{{ manifests_environment.XDG_STATE_HOME }}", "{{ molecule_instance_config }}"]

- name: Remove the hosts
  ansible.builtin.import_playbook: ../shared/destroy.yml
