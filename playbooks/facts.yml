---
- name: Refuse an Ansible that is too old
  ansible.builtin.import_playbook: version.yml

# The module checks its options itself. Another check would add a task to every run.
- name: Look at the hosts
  hosts: "{{ facts_hosts | default('all') }}"
  gather_facts: false
  become: true
  tasks:
    - name: Look at the host
      ansible.builtin.import_role:
        name: ceph_orchestrator.ceph.facts
        tasks_from: run.yml  # each level of imports costs processor time for each host
        rolespec_validate: false
      tags: facts_run
