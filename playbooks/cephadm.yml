---
- name: Lock the cluster
  ansible.builtin.import_playbook: lock.yml

- name: Take the cluster from cephadm, or give it back
  hosts: "{{ ceph_targets | default('ceph_targets') }}"
  gather_facts: false
  become: true
  any_errors_fatal: true
  roles:
    - role: ceph_orchestrator.ceph.cephadm
    - role: ceph_orchestrator.ceph.adoption
      when: cephadm_task == 'hand_back'

- name: Unlock the cluster
  ansible.builtin.import_playbook: unlock.yml

- name: Report the present state
  ansible.builtin.import_playbook: facts.yml
