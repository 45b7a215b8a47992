---
- name: Lock the cluster
  ansible.builtin.import_playbook: lock.yml

- name: Prepare Ceph's image
  hosts: "{{ ceph_targets | default('all') }}"
  gather_facts: false
  become: true
  roles:
    - role: ceph_orchestrator.ceph.image

- name: Unlock the cluster
  ansible.builtin.import_playbook: unlock.yml

- name: Report the present state
  ansible.builtin.import_playbook: facts.yml
