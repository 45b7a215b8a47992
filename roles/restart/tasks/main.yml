---
- name: Wait until the daemon may stop
  ceph_orchestrator.ceph.ceph_restart:
    fsid: "{{ ceph_fsid | default('') }}"
    daemon: "{{ restart_daemon }}"
    other_osds: "{{ restart_other_osds }}"
    state: begun
    # Whether an OSD restarts only if its placement groups stay active without it.
    osds_need_consent: "{{ restart_asks }}"
    wait: 60
  register: _restart_start_result
  delegate_to: "{{ _cluster_admin_host }}"

- name: Restart the daemon
  ansible.builtin.import_role:
    name: ceph_orchestrator.ceph.daemon
    tasks_from: restart
    rolespec_validate: false
  vars:
    daemon_instances: "{{ ([restart_daemon] + restart_other_osds) | ceph_orchestrator.ceph.named_daemons }}"

- name: Wait until the daemon is back
  ceph_orchestrator.ceph.ceph_restart:
    fsid: "{{ ceph_fsid | default('') }}"
    daemon: "{{ restart_daemon }}"
    other_osds: "{{ restart_other_osds }}"
    state: finished
    # Identifies the daemon's process before the restart, so that the module can wait for a new one.
    instances: "{{ _restart_start_result.instances }}"
  delegate_to: "{{ _cluster_admin_host }}"
