---
- name: Wipe the disks of the cluster
  ceph_orchestrator.ceph.ceph_osd_disk:
    fsid: "{{ ceph_fsid }}"
    devices: "{{ cleanup_devices }}"
    osds: "{{ cleanup_osds }}"
    method: "{{ cleanup_method }}"
    data_source: "{{ cleanup_data_source }}"
    iteration: "{{ cleanup_iteration }}"
  register: _cleanup_disks
  when: cleanup_data and (cleanup_devices + cleanup_osds) | length > 0

# Fail before ceph.conf is removed. As long as that file exists, the next run continues with this host.
- name: Make sure that all disks were wiped
  ansible.builtin.assert:
    that: _cleanup_problems | length == 0
    fail_msg: "{{ _cleanup_problems | join('; ') }}"
    quiet: true

- name: Stop collecting crash reports
  ansible.builtin.include_role:
    name: ceph_orchestrator.ceph.crash
  vars:
    crash_state: absent
    # If ceph-crash ran before the orchestrator set it up, leave it running.
    crash_as_found: true
  when: "'crash' in cleanup_services"

- name: Remove the add-ons
  ansible.builtin.include_role:
    name: ceph_orchestrator.ceph.addons
    rolespec_validate: false  # validation would evaluate all of ceph_secrets
  vars:
    addons_removed: ["*"]
  when: "'addons' in cleanup_services"

- name: Stop rotating logs
  ansible.builtin.include_role:
    name: ceph_orchestrator.ceph.logrotate
  vars:
    logrotate_state: absent
  when: "'logrotate' in cleanup_services"

- name: Remove the cluster's files from this host
  ansible.builtin.include_role:
    name: ceph_orchestrator.ceph.daemon
    tasks_from: cleanup
    rolespec_validate: false
  vars:
    daemon_fsid: "{{ ceph_fsid }}"
    daemon_data_removed: "{{ cleanup_data }}"
    daemon_removed: "{{ cleanup_daemons }}"
