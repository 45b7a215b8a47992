---
- name: Refuse an Ansible that is too old
  ansible.builtin.import_playbook: version.yml

# This playbook takes no lock, because no plan depends on these config-key entries.
- name: Store the cluster's last observed state for ceph orch and for Ceph's telemetry
  hosts: "{{ ceph_admin_host | default('mons[0]') }}"
  gather_facts: false
  become: true
  tasks:
    - name: Write the state to the config-key store
      ceph_orchestrator.ceph.ceph_orch_backend:
        fsid: "{{ ceph_fsid | default('') }}"
        snapshot: "{{ snapshot_records }}"
        plain_keys: "{{ snapshot_keys | default({}) }}"
