---
- name: Start the mgrs of this host
  ansible.builtin.import_role:
    name: ceph_orchestrator.ceph.daemon
    rolespec_validate: false
  when: _mgr_daemons | length > 0
  vars:
    daemon_conf: "{{ _mgr_conf }}"
    daemon_instances: "{{ _mgr_instances }}"
    daemon_ports: "{{ mgr_ports }}"

- name: Wait for the mgrs
  ceph_orchestrator.ceph.ceph_ready_info:
    fsid: "{{ _mgr_fsid }}"
    mgrs: "{{ _mgr_daemons | map(attribute='id') }}"
    wait: "{{ mgr_active_timeout }}"
    fail: false
  register: _mgr_wait_result
  delegate_to: "{{ _cluster_quorum_host }}"
  when: mgr_active_timeout | int > 0 and _mgr_daemons | length > 0

- name: Ask why mgrs are not ready
  ansible.builtin.import_role:
    name: ceph_orchestrator.ceph.daemon
    tasks_from: explain
    rolespec_validate: false
  vars:
    daemon_instances: "{{ _mgr_instances }}"
  when: _mgr_not_up | length > 0

- name: Make sure that the mgrs are ready
  ansible.builtin.assert:
    that: _mgr_not_up | length == 0
    fail_msg: "not ready: {{ _mgr_not_up | join(', ') }}. {{ daemon_explained.text | default('') }}"
    quiet: true
