---
# Creates the mons of a new cluster, adds mons, or changes them. These files in roles/mon/tasks run in this order:
#
#   preflight.yml  checks that no host belongs to another cluster
#   keyrings.yml   writes the fsid, and the keyrings of mon. and client.admin
#   mkfs.yml       creates the monmap, runs `ceph-mon --mkfs` for each new mon, and starts the mons
#   quorum.yml     waits until these mons are in quorum; without that the run ends on all hosts
#   settings.yml   sets the first options, muted warnings and full ratios
- name: Lock the cluster
  ansible.builtin.import_playbook: lock.yml

- name: Write the keyrings, run ceph-mon --mkfs, and form the quorum
  hosts: "{{ ceph_targets | default('mons') }}"
  gather_facts: false
  become: true
  roles:
    - role: ceph_orchestrator.ceph.mon

- name: Unlock the cluster
  ansible.builtin.import_playbook: unlock.yml

- name: Report the present state
  ansible.builtin.import_playbook: facts.yml
