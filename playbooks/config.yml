---
- name: Lock the cluster
  ansible.builtin.import_playbook: lock.yml

- name: Keep the cluster's settings
  hosts: "{{ ceph_targets | default('mons[0]') }}"
  gather_facts: false
  become: true
  tasks:
    - name: Run the role config
      ansible.builtin.import_role:
        name: ceph_orchestrator.ceph.config
        rolespec_validate: false  # validation would evaluate all of ceph_secrets

- name: Unlock the cluster
  ansible.builtin.import_playbook: unlock.yml

- name: Report the present state
  ansible.builtin.import_playbook: facts.yml
