---
# `_osd_work` sorts this host's OSDs into lists. `stopped` existed before and do not run, `run` are all that must run,
# `weighted` have an initial weight or a primary affinity, and `forced` restart without a changed configuration.
# The filters `filled` and `daemon_descriptions` copy a template for each OSD of a list, with that OSD's values.

# If an OSD was purged but its disk was not cleared, the disk still looks like an OSD, even with the same number.
- name: Check which stopped OSDs the cluster still has
  ceph_orchestrator.ceph.ceph_ready_info:
    fsid: "{{ _osd_fsid }}"
    # The template needs `booted_after`, the epoch after which the OSD must have booted. `booting` sets it to -1: any.
    osds: "{{ _osd_work.stopped | ceph_orchestrator.ceph.booting | ceph_orchestrator.ceph.filled(_osd_wait_template) }}"
    wait: 0
    fail: false
  register: _osd_stopped_check
  delegate_to: "{{ _cluster_quorum_host }}"
  when: _osd_work.stopped | length > 0

# This comes before the start, because an OSD adds itself to the CRUSH map with its size as weight.
- name: Set initial weights and primary affinities
  ceph_orchestrator.ceph.ceph_osd_weight:
    fsid: "{{ _osd_fsid }}"
    osds: "{{ _osd_work.weighted | ceph_orchestrator.ceph.filled(_osd_weight) }}"
    crush_location: "{{ osd_first_place | default(osd_crush_location | default(_osd_default_location)) }}"
  delegate_to: "{{ _cluster_quorum_host }}"
  when: _osd_work.weighted | length > 0 and _osd_fsid | length > 0

# This comes right before the restart, because the cluster's state may change at any time. `_osd_restarts` lists the
# OSDs to restart on all hosts of the play.
- name: Ask whether OSDs may be restarted
  ansible.builtin.import_tasks: consent.yml
  when: _osd_restarts | length > 0

# Before each start, files/ceph_osd_activate.py finds the OSD's device by its label and fills the OSD's folder.
- name: Activate and start the OSDs of this host
  ansible.builtin.import_role:
    name: ceph_orchestrator.ceph.daemon
    rolespec_validate: false
  when: _osd_work.run | length > 0
  vars:
    daemon_conf: "{{ _osd_conf }}"
    daemon_instances: "{{ _osd_work.run | ceph_orchestrator.ceph.daemon_descriptions(_osd_description) }}"
    daemon_files:
      - path: "{{ _osd_activate_program }}"
        content: "{{ lookup('ansible.builtin.file', 'ceph_osd_activate.py', rstrip=false) }}"
        mode: "0755"
      - path: "{{ _osd_activate_program | dirname }}/ceph-osd-grow"
        content: "{{ lookup('ansible.builtin.file', 'ceph_osd_grow.py', rstrip=false) }}"
        mode: "0755"

- name: Restart OSDs that have an old key or a device that has grown
  ansible.builtin.import_role:
    name: ceph_orchestrator.ceph.daemon
    tasks_from: restart
    rolespec_validate: false
  when: _osd_work.forced | length > 0
  vars:
    daemon_instances: "{{ _osd_work.forced | ceph_orchestrator.ceph.daemon_descriptions(_osd_description) }}"

# `_osd_must_come_up` has the OSDs that must run. A restarted one counts as up only after a new boot.
- name: Wait until the OSDs are up
  ceph_orchestrator.ceph.ceph_ready_info:
    fsid: "{{ _osd_fsid }}"
    osds: "{{ _osd_must_come_up | ceph_orchestrator.ceph.filled(_osd_wait_template) }}"
    wait: "{{ osd_up_timeout }}"
    fail: false
  register: _osd_wait_result
  delegate_to: "{{ _cluster_quorum_host }}"
  when: osd_up_timeout | int > 0 and _osd_work.run | length > 0

# `_osd_outcome` lists the OSDs that are still `down`, those whose device class must be set, and all `problems`.
- name: Ask why OSDs are not up
  ansible.builtin.import_role:
    name: ceph_orchestrator.ceph.daemon
    tasks_from: explain
    rolespec_validate: false
  vars:
    daemon_instances: "{{ _osd_outcome.down | ceph_orchestrator.ceph.daemon_descriptions(_osd_description) }}"
  when: _osd_outcome.down | length > 0

- name: Set device classes that differ
  ceph_orchestrator.ceph.ceph_osd_device_class:
    fsid: "{{ _osd_fsid }}"
    osds: "{{ _osd_outcome.reclassed | ceph_orchestrator.ceph.filled(_osd_class) }}"
  delegate_to: "{{ _cluster_quorum_host }}"
  when: _osd_outcome.reclassed | length > 0 and _osd_fsid | length > 0

- name: Make sure that all OSDs were made and are up
  ansible.builtin.assert:
    that: _osd_outcome.problems | length == 0
    fail_msg: "{{ _osd_outcome.problems | join('; ') }}"
    quiet: true
