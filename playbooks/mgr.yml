---
- name: Lock the cluster
  ansible.builtin.import_playbook: lock.yml

- name: Run the mgrs
  hosts: "{{ ceph_targets | default('mgrs') }}"
  gather_facts: false
  become: true
  tasks:
    - name: Run the role mgr
      ansible.builtin.import_role:
        name: ceph_orchestrator.ceph.mgr
        rolespec_validate: false  # the check would evaluate all of ceph_secrets

- name: Unlock the cluster
  ansible.builtin.import_playbook: unlock.yml

- name: Report the present state
  ansible.builtin.import_playbook: facts.yml
