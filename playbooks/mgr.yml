---
# Creates or changes mgrs. The mons must have a quorum. These files in roles/mgr/tasks run in this order:
#
#   keyrings.yml   creates the user mgr.ID of each mgr, and writes its keyring
#   modules.yml    enables and disables mgr modules
#   start.yml      starts the mgrs, and waits until they are active or standby
#   dashboard.yml  gives the dashboard its certificate and its admin
- name: Lock the cluster
  ansible.builtin.import_playbook: lock.yml

- name: Write the mgrs' keyrings, enable the mgr modules, and start the mgrs
  hosts: "{{ ceph_targets | default('mgrs') }}"
  gather_facts: false
  become: true
  tasks:
    - name: Run the role mgr
      ansible.builtin.import_role:
        name: ceph_orchestrator.ceph.mgr
        rolespec_validate: false  # validation would evaluate all of ceph_secrets

- name: Unlock the cluster
  ansible.builtin.import_playbook: unlock.yml

- name: Report the present state
  ansible.builtin.import_playbook: facts.yml
