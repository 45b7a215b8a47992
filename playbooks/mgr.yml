---
- name: Lock the cluster
  ansible.builtin.import_playbook: lock.yml

- name: Run the mgrs
  hosts: "{{ ceph_targets | default('mgrs') }}"
  gather_facts: false
  become: true
  roles:
    - role: ceph_orchestrator.ceph.mgr

- name: Unlock the cluster
  ansible.builtin.import_playbook: unlock.yml

- name: Report the present state
  ansible.builtin.import_playbook: facts.yml
