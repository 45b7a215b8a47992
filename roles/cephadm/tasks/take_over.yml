---
# Takes a running cluster over from cephadm. No daemon stops.
- name: Save cephadm's state, and pause it
  ceph_orchestrator.ceph.ceph_cephadm:
    fsid: "{{ ceph_fsid }}"
    state: paused
    daemons: "{{ cephadm_daemons }}"
  delegate_to: "{{ ceph_admin_host }}"
  run_once: true

- name: Save the targets of Prometheus
  ceph_orchestrator.ceph.ceph_cephadm_host:
    fsid: "{{ ceph_fsid }}"
    state: pinned
    mgrs: "{{ cephadm_mgrs }}"
    active_mgr: "{{ cephadm_active_mgr }}"

- name: Turn cephadm's module off
  ceph_orchestrator.ceph.ceph_cephadm:
    fsid: "{{ ceph_fsid }}"
    state: disabled
  delegate_to: "{{ ceph_admin_host }}"
  run_once: true

- name: Let the containers read the host's ceph.conf
  ceph_orchestrator.ceph.ceph_cephadm_host:
    fsid: "{{ ceph_fsid }}"
    state: joined
