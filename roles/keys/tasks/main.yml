---
# Rotates the cephx keys of `keys_users` in three steps: create pending keys, store them where the daemons read them,
# and invalidate the old keys.
- name: Distribute the new keys
  block:
    - name: Create new keys that are valid beside the old ones
      ceph_orchestrator.ceph.ceph_key_rotation:
        fsid: "{{ ceph_fsid | default('') }}"
        state: begun
        generation: "{{ keys_generation }}"
        # The group of users whose rotation is tracked together, such as `osd`.
        group: "{{ keys_group }}"
        users: "{{ keys_users }}"
        # The OSDs and MDS daemons that receive their new key at runtime, without a restart.
        live: "{{ keys_live }}"
        cipher: "{{ keys_type }}"
        # Whether to invalidate the old keys now, for daemons that fetch their key from Ceph.
        commit_first: "{{ keys_commit_first }}"
        # The daemon that restarts. This task waits until it may stop, and the last task until it is back.
        restarted: "{{ keys_awaited }}"
        other_osds: "{{ keys_other_osds }}"
        # Whether an OSD restarts only if `ceph osd ok-to-stop` allows it.
        osds_need_consent: "{{ keys_osds_need_consent }}"
        # The hosts of this play, if other hosts can get the key only later. The rotation then remains unfinished.
        only_hosts: "{{ keys_only_hosts }}"
        wait: 60
      register: _keys_rotation_start
      delegate_to: "{{ _cluster_admin_host }}"
      run_once: true
      no_log: true

    - name: Store the new keys
      ansible.builtin.import_role:
        name: ceph_orchestrator.ceph.daemon
        tasks_from: new_keys
        rolespec_validate: false
      vars:
        daemon_new_keys: "{{ _keys_rotation_start.new_keys }}"
        daemon_restarts: "{{ keys_restarts }}"
  rescue:
    - name: Report why the keys were not distributed
      ansible.builtin.fail:
        msg: "{{ ansible_failed_result.msg | default('a task failed on another host') }}"

# If a host has failed, the rotation remains unfinished, and a later run gives that host its key.
- name: End the old keys
  ceph_orchestrator.ceph.ceph_key_rotation:
    fsid: "{{ ceph_fsid | default('') }}"
    state: finished
    generation: "{{ keys_generation }}"
    group: "{{ keys_group }}"
    users: "{{ keys_users }}"
    live: "{{ keys_live }}"
    commit_first: "{{ keys_commit_first }}"
    restarted: "{{ keys_awaited }}"
    other_osds: "{{ keys_other_osds }}"
    # The ids of the daemon's processes before the restart, by which the module detects that it has restarted.
    instances: "{{ _keys_rotation_start.instances }}"
    only_hosts: "{{ keys_only_hosts }}"
    # All users of each group. A group reaches the new generation when all its users have reached it.
    groups: "{{ keys_groups }}"
  delegate_to: "{{ _cluster_admin_host }}"
  run_once: true
  when: ansible_play_hosts | length == ansible_play_hosts_all | length
