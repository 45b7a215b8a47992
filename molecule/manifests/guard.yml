---
# Platforms may have the names of real hosts. Without an address from create, ssh would go to those.
- name: Keep away from real hosts
  hosts: localhost
  connection: local
  gather_facts: false
  any_errors_fatal: true
  vars:
    manifests_created: >-
      {{ lookup('ansible.builtin.file', molecule_instance_config) | from_yaml | map(attribute='address') | list
         if molecule_instance_config is exists else [] }}
  tasks:
    - name: See that each host was made for this scenario
      ansible.builtin.assert:
        that: hostvars[item].ansible_host | default('') in manifests_created
        fail_msg: "{{ item }} is no throw-away host. Run `molecule create` first, and set no ansible_host yourself"
        quiet: true
      loop: "{{ groups.all }}"
