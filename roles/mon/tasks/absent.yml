---
# `mon_unmapped` has the names of the mons to remove from the monmap. The filter `absent_mons` turns each name into an
# entry with `state: absent`.
# `mon_removed` lists the mons to remove from this host. For each of them, the filter `filled` fills in the template
# `_mon_absent`.
# `mon_keys_removed` is true if this host no longer has a mon.

# The monmap changes before a mon is stopped. A stopped mon that is still in the map counts against the majority.
- name: Remove the mons from the monmap
  ceph_orchestrator.ceph.ceph_mon:
    fsid: "{{ ceph_fsid | default('') }}"
    mons: "{{ mon_unmapped | ceph_orchestrator.ceph.absent_mons }}"
  delegate_to: "{{ _cluster_quorum_host }}"
  run_once: true
  when: mon_unmapped | length > 0

- name: In Kubernetes, remove the objects of these mons
  ansible.builtin.import_role:
    name: ceph_orchestrator.ceph.daemon
    tasks_from: unmapped
    rolespec_validate: false
  when: mon_unmapped | length > 0
  vars:
    daemon_mons: "{{ mon_unmapped | ceph_orchestrator.ceph.absent_mons }}"

- name: Remove the mons of this host
  ansible.builtin.import_role:
    name: ceph_orchestrator.ceph.daemon
    tasks_from: absent
    rolespec_validate: false
  when: mon_removed | length > 0
  vars:
    daemon_fsid: "{{ ceph_fsid | default('') }}"
    daemon_removed: "{{ mon_removed | ceph_orchestrator.ceph.filled(_mon_absent) }}"

- name: Remove the cluster's keys from this host
  ansible.builtin.import_role:
    name: ceph_orchestrator.ceph.daemon
    tasks_from: keyrings
    rolespec_validate: false
  when: mon_keys_removed
  vars:
    daemon_keyrings: "{{ _mon_absent_keyrings }}"
