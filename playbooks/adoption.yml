---
- name: Lock the cluster
  ansible.builtin.import_playbook: lock.yml

- name: Adopt or release the hosts
  hosts: "{{ ceph_targets | default('ceph_targets') }}"
  gather_facts: false
  become: true
  roles:
    - role: ceph_orchestrator.ceph.adoption

- name: Unlock the cluster
  ansible.builtin.import_playbook: unlock.yml

- name: Report the present state
  ansible.builtin.import_playbook: facts.yml
