---
- name: Refuse an Ansible that is too old
  ansible.builtin.import_playbook: version.yml

# It takes no lock, so that a long upgrade delays no backup.
- name: Back up what only the mons know
  hosts: "{{ ceph_targets | default('mons[0]') }}"
  gather_facts: false
  become: true
  tasks:
    - name: Read, encrypt and save the backup
      ceph_orchestrator.ceph.ceph_backup_info:
        fsid: "{{ ceph_fsid | default('') }}"
        recipients: "{{ backup_recipients }}"
        dest: "{{ backup_file }}"
      register: _backup

    - name: Tell the cluster that it has a backup
      ceph_orchestrator.ceph.ceph_intent:
        fsid: "{{ ceph_fsid | default('') }}"
        intents:
          backup/last: "{{ _backup.summary }}"
      when:
        - backup_recorded | default(true) | bool
        - _backup.file | default('') != '' or not _backup.recorded
