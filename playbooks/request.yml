---
- name: Refuse an Ansible that is too old
  ansible.builtin.import_playbook: version.yml

# This playbook takes no lock, so that a request can be stored or cancelled during another run.
- name: Store or remove requests
  hosts: "{{ ceph_admin_host | default('mons[0]') }}"
  gather_facts: false
  become: true
  tasks:
    - name: Write the requests to the config-key store, with an expiry time
      ceph_orchestrator.ceph.ceph_intent:
        fsid: "{{ ceph_fsid | default('') }}"
        intents: "{{ requests_stored | default({}) }}"
        removed: "{{ requests_removed | default([]) }}"
        days: "{{ requests_days | default(1) }}"
