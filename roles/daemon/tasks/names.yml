---
# `_daemon_host_reports` has the reports of the hosts about their existing mons and mgrs.
# `placed_mons` returns all existing and new `mons`, and an `admin_host` that can query the cluster.
- name: Reuse the names of existing mons, and choose unused names for new mons
  ansible.builtin.set_fact:
    daemon_members: >-
      {{ _daemon_host_reports.results | ceph_orchestrator.ceph.placed_mons(
           _daemon_mon_ansible_hosts, ceph_fsid | default(''), ceph_public_network | default('')) }}
  run_once: true
  when: ceph_mons is not defined

# `placed_mgrs` maps each host to its existing mgrs, or to one new mgr.
- name: Reuse the names of existing mgrs, and choose unused names for new mgrs
  ansible.builtin.set_fact:
    daemon_mgrs: "{{ _daemon_host_reports.results | ceph_orchestrator.ceph.placed_mgrs(daemon_mgr_hosts) }}"
  run_once: true
  when: daemon_mgr_hosts | length > 0
