---
- name: Refuse an Ansible that is too old
  ansible.builtin.import_playbook: version.yml

# This playbook runs no safety checks. `orchestrator host reboot` runs them first, and waits for the hosts afterwards.
- name: Reboot hosts
  hosts: "{{ ceph_targets | default('ceph_targets') }}"
  gather_facts: false
  become: true
  tasks:
    - name: Ask the supervisor for a reboot
      ansible.builtin.import_role:
        name: ceph_orchestrator.ceph.daemon
        tasks_from: reboot
        rolespec_validate: false
