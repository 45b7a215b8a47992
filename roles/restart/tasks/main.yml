---
- name: Wait until the daemon may stop
  ceph_orchestrator.ceph.ceph_restart:
    fsid: "{{ ceph_fsid | default('') }}"
    daemon: "{{ restart_daemon }}"
    state: begun
    osds_need_consent: "{{ restart_asks }}"
    wait: 60
  register: _restart_begun
  delegate_to: "{{ _cluster_admin_host }}"

- name: Restart the daemon
  ansible.builtin.import_role:
    name: ceph_orchestrator.ceph.daemon
    tasks_from: restart
    rolespec_validate: false
  vars:
    daemon_instances:
      - {type: "{{ restart_daemon.partition('.')[0] }}", id: "{{ restart_daemon.partition('.')[2] }}"}

- name: Wait until the daemon is back
  ceph_orchestrator.ceph.ceph_restart:
    fsid: "{{ ceph_fsid | default('') }}"
    daemon: "{{ restart_daemon }}"
    state: finished
    instances: "{{ _restart_begun.instances }}"
  delegate_to: "{{ _cluster_admin_host }}"
