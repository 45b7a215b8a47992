---
- name: Lock the cluster
  ansible.builtin.import_playbook: lock.yml

- name: Run the mons
  hosts: "{{ ceph_targets | default('mons') }}"
  gather_facts: false
  become: true
  roles:
    - role: ceph_orchestrator.ceph.mon

- name: Unlock the cluster
  ansible.builtin.import_playbook: unlock.yml

- name: Report the present state
  ansible.builtin.import_playbook: facts.yml
