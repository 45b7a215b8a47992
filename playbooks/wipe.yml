---
- name: Lock the cluster
  ansible.builtin.import_playbook: lock.yml

- name: Wipe the devices of destroyed OSDs
  hosts: "{{ ceph_targets | default('ceph_targets') }}"
  gather_facts: false
  become: true
  tasks:
    - name: Run the role
      ansible.builtin.import_role:
        name: ceph_orchestrator.ceph.retirement
        tasks_from: wipe

- name: Unlock the cluster
  ansible.builtin.import_playbook: unlock.yml

- name: Report the present state
  ansible.builtin.import_playbook: facts.yml
