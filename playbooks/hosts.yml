---
- name: Lock the cluster
  ansible.builtin.import_playbook: lock.yml

- name: Set up the hosts' other services
  ansible.builtin.import_playbook: services.yml

- name: Unlock the cluster
  ansible.builtin.import_playbook: unlock.yml

- name: Report the present state
  ansible.builtin.import_playbook: facts.yml
