---
# Each filesystem is removed separately. If one cannot be removed, it keeps its MDS daemons and the others are still
# removed.
- name: Remove a filesystem
  block:
    # If it were deleted while it is mirrored, its peers would refuse to mirror from any other filesystem.
    - name: Disable its mirroring
      ceph_orchestrator.ceph.ceph_mirroring:
        fsid: "{{ ceph_fsid | default('') }}"
        mirrored:
          - {name: "filesystem/{{ filesystem_removed.name }}", state: deleting}
      delegate_to: "{{ _cluster_admin_host }}"
      run_once: true
      when: filesystem_removed.mirrored | default(false)

    - name: Delete the filesystem and its pools
      ceph_orchestrator.ceph.ceph_filesystem:
        fsid: "{{ ceph_fsid | default('') }}"
        removed:
          - name: "{{ filesystem_removed.name }}"
            pools: "{{ filesystem_removed.pools | default([]) }}"
            preserve: "{{ filesystem_removed.preserve | default(false) }}"
        wait: "{{ filesystems_timeout }}"
      delegate_to: "{{ _cluster_admin_host }}"
      run_once: true
      when: filesystem_removed.name | length > 0  # with an empty name, only MDS daemons are removed

    - name: Remove its MDS
      ansible.builtin.include_role:
        name: ceph_orchestrator.ceph.mds
        tasks_from: absent
      vars:
        mds_removed: "{{ filesystem_removed.mds | default([]) }}"
        mds_removed_users: "{{ filesystem_removed.users | default([]) }}"
        mds_removed_settings: "{{ filesystem_removed.settings | default([]) }}"
  rescue:
    - name: Save why the filesystem was not removed
      ansible.builtin.set_fact:
        _filesystems_errors: "{{ _filesystems_errors | default([]) + [ansible_failed_result.msg] }}"
      when: ansible_failed_result is defined  # after run_once, only one host has the error
