---
- name: Refuse an Ansible that is too old
  ansible.builtin.import_playbook: version.yml

# This playbook takes no lock, because the run that it pauses holds the lock.
- name: Pause or resume the upgrade
  hosts: "{{ ceph_targets | default('mons[0]') }}"
  gather_facts: false
  become: true
  tasks:
    - name: Store or remove the request to pause
      ceph_orchestrator.ceph.ceph_intent:
        fsid: "{{ ceph_fsid | default('') }}"
        intents: "{{ {'upgrade/pause': {'before': upgrade_pause_before | default('')}} if _paused else {} }}"
        removed: "{{ [] if _paused else ['upgrade/pause'] }}"
      vars:
        _paused: "{{ upgrade_paused | default(true) | bool }}"
