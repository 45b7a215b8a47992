---
- name: Lock the cluster
  ansible.builtin.import_playbook: lock.yml

- name: Take OSDs and hosts out of service
  hosts: "{{ ceph_targets | default('ceph_targets') }}"
  gather_facts: false
  become: true
  any_errors_fatal: true  # an OSD that did not stop must not be destroyed
  tasks:
    - name: Run the role
      ansible.builtin.import_role:
        name: ceph_orchestrator.ceph.retirement

- name: Unlock the cluster
  ansible.builtin.import_playbook: unlock.yml

- name: Report the present state
  ansible.builtin.import_playbook: facts.yml
