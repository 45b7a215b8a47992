---
- name: Refuse an Ansible that is too old
  ansible.builtin.import_playbook: version.yml

# This playbook takes no lock, so that a long upgrade does not delay a backup.
- name: Back up the data that only the mons store
  hosts: "{{ ceph_targets | default('mons[0]') }}"
  gather_facts: false
  become: true
  tasks:
    - name: Read, encrypt and save the backup
      ceph_orchestrator.ceph.ceph_backup_info:
        fsid: "{{ ceph_fsid | default('') }}"
        recipients: "{{ backup_recipients }}"
        dest: "{{ backup_file }}"
        install: "{{ ceph_packages | default('') != 'unmanaged' }}"
      register: _backup

    - name: Store a note of the backup in the cluster
      ceph_orchestrator.ceph.ceph_intent:
        fsid: "{{ ceph_fsid | default('') }}"
        intents:
          backup/last: "{{ _backup.summary }}"
      when:
        - backup_recorded | default(true) | bool
        - _backup.file | default('') != '' or not _backup.recorded
