---
# Creates or changes OSDs. The mons must have a quorum. These files in roles/osd/tasks run in this order:
#
#   preflight.yml  checks which devices are blank, and writes nothing
#   prepare.yml    runs `ceph-volume raw prepare` or `lvm prepare` on them, with a temporary bootstrap-osd key
#   keyrings.yml   writes the keyrings of OSDs whose key has changed in Ceph
#   activate.yml   asks ok-to-stop before a restart, activates and starts the OSDs, and waits until they are up
- name: Lock the cluster
  ansible.builtin.import_playbook: lock.yml

- name: Prepare and activate the OSDs
  hosts: "{{ ceph_targets | default('osds') }}"
  gather_facts: false
  become: true
  roles:
    - role: ceph_orchestrator.ceph.osd

- name: Set up the hosts' other services
  ansible.builtin.import_playbook: services.yml

- name: Unlock the cluster
  ansible.builtin.import_playbook: unlock.yml

- name: Report the present state
  ansible.builtin.import_playbook: facts.yml
