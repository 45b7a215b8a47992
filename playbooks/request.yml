---
- name: Refuse an Ansible that is too old
  ansible.builtin.import_playbook: version.yml

# It takes no lock, so that a request can be made or taken back during a run.
- name: Store or remove requests
  hosts: "{{ ceph_admin_host | default('mons[0]') }}"
  gather_facts: false
  become: true
  tasks:
    - name: Write them into the mons' store, for a limited time
      ceph_orchestrator.ceph.ceph_intent:
        fsid: "{{ ceph_fsid | default('') }}"
        intents: "{{ requests_stored | default({}) }}"
        removed: "{{ requests_removed | default([]) }}"
        days: "{{ requests_days | default(1) }}"
