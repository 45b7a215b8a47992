---
- name: Lock the cluster
  ansible.builtin.import_playbook: lock.yml

- name: Run the OSDs
  hosts: "{{ ceph_targets | default('osds') }}"
  gather_facts: false
  become: true
  roles:
    - role: ceph_orchestrator.ceph.osd

- name: Set up the hosts' other services
  ansible.builtin.import_playbook: services.yml

- name: Unlock the cluster
  ansible.builtin.import_playbook: unlock.yml

- name: Report the present state
  ansible.builtin.import_playbook: facts.yml
