---
- name: Lock the cluster
  ansible.builtin.import_playbook: lock.yml

- name: Prepare Ceph's image
  hosts: "{{ ceph_targets | default('all') }}"
  gather_facts: false
  become: true
  tasks:
    - name: Run the role image
      ansible.builtin.import_role:
        name: ceph_orchestrator.ceph.image
        rolespec_validate: false  # validation would evaluate all of ceph_secrets

- name: Unlock the cluster
  ansible.builtin.import_playbook: unlock.yml

- name: Report the present state
  ansible.builtin.import_playbook: facts.yml
