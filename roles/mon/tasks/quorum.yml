---
# Waits until the mons that this run has set up are in quorum. Variables that begin with `_mon_` are defined in
# vars/main.yml, or registered here. `_mon_identity.new` is true if the cluster is being created.
- name: Change the mons' addresses in the monmap
  ceph_orchestrator.ceph.ceph_mon:
    fsid: "{{ _mon_identity.fsid }}"
    # `present_mons` selects the mons named in `mon_readdressed`, with their new addresses.
    mons: "{{ _mon_members | ceph_orchestrator.ceph.present_mons(mon_readdressed) }}"
    wait: "{{ mon_quorum_timeout }}"
  register: _mon_monmap_change
  delegate_to: "{{ _cluster_quorum_host }}"
  run_once: true
  when: mon_readdressed | length > 0

# A mon that has not restarted since another mon got new addresses may keep that mon out of quorum.
# `_mon_to_restart` has this host's mons that must restart for that reason.
- name: Restart mons that keep another mon out of quorum
  ansible.builtin.import_role:
    name: ceph_orchestrator.ceph.daemon
    tasks_from: restart
    rolespec_validate: false
  when: _mon_to_restart | length > 0
  vars:
    daemon_instances: "{{ _mon_to_restart }}"

- name: Wait for the quorum
  ceph_orchestrator.ceph.ceph_ready_info:
    fsid: "{{ _mon_identity.fsid }}"
    mons: "{{ _mon_expected_in_quorum }}"
    first_quorum: "{{ _mon_identity.new }}"
    wait: "{{ mon_quorum_timeout }}"
    fail: false
  register: _mon_wait_result
  delegate_to: "{{ _cluster_quorum_host }}"
  run_once: true

# `_mon_out_of_quorum` has this host's mons that did not join in time. The tasks set `daemon_explained`.
- name: Ask why mons are not in quorum
  ansible.builtin.import_role:
    name: ceph_orchestrator.ceph.daemon
    tasks_from: explain
    rolespec_validate: false
  vars:
    daemon_instances: "{{ _mon_out_of_quorum }}"
  when: _mon_out_of_quorum | length > 0

- name: Make sure that the mons are in quorum
  ansible.builtin.assert:
    that: _mon_wait_result.missing | length == 0 or ansible_check_mode
    fail_msg: "not in quorum: {{ _mon_wait_result.missing | join(', ') }}. {{ daemon_explained.text | default('') }}"
    quiet: true
  any_errors_fatal: true

# On hosts, this enables the mons of a new cluster at boot.
- name: Record that the mons are in quorum
  ansible.builtin.import_role:
    name: ceph_orchestrator.ceph.daemon
    tasks_from: quorum
    rolespec_validate: false
  vars:
    daemon_mons: "{{ _mon_handled }}"
    daemon_enabled: "{{ not _mon_identity.new }}"
