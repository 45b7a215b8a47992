---
# Ceph requires this for an upgrade. The role `filesystems` later restores the number of active MDS daemons.
- name: Reduce each filesystem to a single active MDS
  ceph_orchestrator.ceph.ceph_filesystem:
    fsid: "{{ ceph_fsid | default('') }}"
    filesystems: "{{ mds_alone }}"
    wait: 180
  delegate_to: "{{ _cluster_quorum_host }}"
  run_once: true
  when: mds_alone | length > 0

- name: Run the MDS of this host
  ansible.builtin.import_role:
    name: ceph_orchestrator.ceph.daemon
    rolespec_validate: false
  when: mds_daemons | length > 0
  vars:
    daemon_conf: "{{ _mds_conf }}"
    daemon_instances: "{{ _mds_instances }}"
