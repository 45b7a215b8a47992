---
# Hosts outside the play and outside --limit are queried too, so that the names of their daemons are not reused.
- name: Read which mons and mgrs the hosts have
  ceph_orchestrator.ceph.ceph_members_info:
    fsid: "{{ ceph_fsid | default('') | lower }}"
  # `_daemon_hosts_to_query` has the mon hosts, the mgr hosts and the admin host.
  loop: "{{ _daemon_hosts_to_query }}"
  loop_control:
    loop_var: _daemon_host
  register: _daemon_host_reports
  delegate_to: "{{ _daemon_host }}"
  run_once: true
  ignore_errors: true
  ignore_unreachable: true

# `_daemon_failed_queries` has the failed query about this host, if any. Such a host leaves the play here: the ping
# marks it as unreachable, and if it does answer the ping, the next task fails it.
- name: Continue without the hosts that did not answer
  when: _daemon_failed_queries | length > 0
  block:
    - name: Let Ansible count the host as unreachable
      ansible.builtin.ping:

    - name: Report why the host gave no answer
      ansible.builtin.fail:
        msg: "its mons and mgrs are unknown: {{ _daemon_failed_queries[0].msg }}"

- name: Name the daemons
  ansible.builtin.import_tasks: names.yml
