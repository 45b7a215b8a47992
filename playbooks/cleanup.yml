---
- name: Lock the cluster
  ansible.builtin.import_playbook: lock.yml

# The last step of a deletion. The daemons were removed before.
- name: Remove the rest of the cluster from its hosts
  hosts: "{{ ceph_targets | default('ceph_targets') }}"
  gather_facts: false
  become: true
  roles:
    - role: ceph_orchestrator.ceph.cleanup

- name: Unlock the cluster
  ansible.builtin.import_playbook: unlock.yml

- name: Report the present state
  ansible.builtin.import_playbook: facts.yml
