---
- name: Lock the cluster
  ansible.builtin.import_playbook: lock.yml

# This is the last step of deleting a cluster. Its daemons were already removed.
- name: Remove what is left of the cluster from its hosts
  hosts: "{{ ceph_targets | default('ceph_targets') }}"
  gather_facts: false
  become: true
  roles:
    - role: ceph_orchestrator.ceph.cleanup

- name: Unlock the cluster
  ansible.builtin.import_playbook: unlock.yml

- name: Report the present state
  ansible.builtin.import_playbook: facts.yml
