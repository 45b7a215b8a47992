---
# This is always the first play, because lock.yml and facts.yml import it. With a recent Ansible it has no hosts and
# takes no time.
- name: Refuse an Ansible that is too old
  hosts: "{{ 'all' if ansible_version.full is version('2.16', '<') else [] }}"
  gather_facts: false
  tasks:
    - name: Check the version of Ansible
      ansible.builtin.fail:
        msg: "ceph_orchestrator.ceph needs ansible-core 2.16 or later; this is {{ ansible_version.full }}"
      run_once: true
      become: false
