---
- name: Refuse an Ansible that is too old
  ansible.builtin.import_playbook: version.yml

# No plan reads these records, so it takes no lock.
- name: Tell ceph orch what a run has seen
  hosts: "{{ ceph_admin_host | default('mons[0]') }}"
  gather_facts: false
  become: true
  tasks:
    - name: Write it into the mons' store
      ceph_orchestrator.ceph.ceph_orch_backend:
        fsid: "{{ ceph_fsid | default('') }}"
        snapshot: "{{ snapshot_records }}"
