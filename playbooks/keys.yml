---
- name: Lock the cluster
  ansible.builtin.import_playbook: lock.yml

- name: Rotate keys
  hosts: "{{ ceph_targets | default('mons[0]') }}"
  gather_facts: false
  become: true
  roles:
    - role: ceph_orchestrator.ceph.keys

- name: Unlock the cluster
  ansible.builtin.import_playbook: unlock.yml

- name: Report the present state
  ansible.builtin.import_playbook: facts.yml
