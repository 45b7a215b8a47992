---
- name: Keep the filesystems
  when: filesystems_wanted | length > 0
  tags: filesystems_run
  block:
    - name: Create and update filesystems
      ceph_orchestrator.ceph.ceph_filesystem:
        fsid: "{{ ceph_fsid | default('') }}"
        filesystems: "{{ filesystems_wanted }}"
        wait: "{{ filesystems_timeout }}"
      delegate_to: "{{ _cluster_admin_host }}"
      run_once: true
      register: _filesystems_result
  rescue:
    - name: Find out why MDS daemons are not ready
      ansible.builtin.include_role:
        name: ceph_orchestrator.ceph.daemon
        tasks_from: explain
        rolespec_validate: false
      vars:
        daemon_instances: "{{ filesystems_mds }}"
      when: filesystems_mds | length > 0

    - name: Save the failure, so that the removals below still run
      ansible.builtin.set_fact:
        _filesystems_errors:
          - "{{ ([_filesystems_result.msg] + [daemon_explained.text | default('')]) | select | join('; ') }}"

# Surplus MDS daemons are removed only after max_mds was lowered, so that no filesystem still needs them.
- name: Remove surplus MDS daemons
  ansible.builtin.include_role:
    name: ceph_orchestrator.ceph.mds
    tasks_from: absent
  when: mds_removed_users | default([]) | length > 0 and _filesystems_errors is not defined
  tags: filesystems_run

- name: Remove filesystems
  ansible.builtin.include_tasks: remove.yml
  loop: "{{ filesystems_removed }}"
  loop_control:
    loop_var: filesystem_removed
    label: "{{ filesystem_removed.name }}"
  tags: filesystems_run

- name: Report the filesystems that could not be created, updated or removed
  ansible.builtin.fail:
    msg: "{{ _filesystems_errors | join('; ') }}"
  when: _filesystems_errors | default([]) | length > 0
  tags: filesystems_run
