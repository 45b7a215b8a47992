---
# Ceph wants it so for an upgrade. The role filesystems later makes the others active again.
- name: Leave the work to a single MDS of each filesystem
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
