---
- name: Reuse the names of existing mons, and choose unused names for new mons
  ansible.builtin.set_fact:
    daemon_members: >-
      {{ _daemon_answers.results | ceph_orchestrator.ceph.placed_mons(
           _daemon_mon_group, ceph_fsid | default(''), ceph_public_network | default('')) }}
  run_once: true
  when: ceph_mons is not defined

- name: Reuse the names of existing mgrs, and choose unused names for new mgrs
  ansible.builtin.set_fact:
    daemon_mgrs: "{{ _daemon_answers.results | ceph_orchestrator.ceph.placed_mgrs(daemon_mgr_hosts) }}"
  run_once: true
  when: daemon_mgr_hosts | length > 0
