---
- name: Keep the filesystems
  when: filesystems_wanted | length > 0
  tags: filesystems_run
  block:
    - name: Make and change filesystems
      ceph_orchestrator.ceph.ceph_filesystem:
        fsid: "{{ ceph_fsid | default('') }}"
        filesystems: "{{ filesystems_wanted }}"
        wait: "{{ filesystems_timeout }}"
      delegate_to: "{{ _cluster_admin_host }}"
      run_once: true
      register: _filesystems_kept
  rescue:
    - name: Ask the supervisor why MDS are not ready
      ansible.builtin.include_role:
        name: ceph_orchestrator.ceph.daemon
        tasks_from: explain
        rolespec_validate: false
      vars:
        daemon_instances: "{{ filesystems_mds }}"
      when: filesystems_mds | length > 0

    - name: Note what is lacking, so that other filesystems are still removed
      ansible.builtin.set_fact:
        _filesystems_left:
          - "{{ ([_filesystems_kept.msg] + [daemon_explained.text | default('')]) | select | join('; ') }}"

# Only now no filesystem needs them any more.
- name: Remove MDS that are too many
  ansible.builtin.include_role:
    name: ceph_orchestrator.ceph.mds
    tasks_from: absent
  when: mds_removed_users | default([]) | length > 0 and _filesystems_left is not defined
  tags: filesystems_run

- name: Remove filesystems
  ansible.builtin.include_tasks: remove.yml
  loop: "{{ filesystems_removed }}"
  loop_control:
    loop_var: filesystem_removed
    label: "{{ filesystem_removed.name }}"
  tags: filesystems_run

- name: Report which filesystems are lacking, and which stay
  ansible.builtin.fail:
    msg: "{{ _filesystems_left | join('; ') }}"
  when: _filesystems_left | default([]) | length > 0
  tags: filesystems_run
