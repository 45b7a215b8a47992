---
- name: Prepare blank devices
  when: _osd_has_device_to_prepare
  block:
    # This fails without a quorum, before any device is written.
    # Two users exist only for this step: one that creates OSDs, and a cleaner that removes those whose creation failed.
    - name: Create the bootstrap-osd key
      ceph_orchestrator.ceph.ceph_auth:
        fsid: "{{ _osd_fsid }}"
        users: ["{{ _osd_bootstrap_user }}", "{{ _osd_cleanup_user }}"]
      register: _osd_auth
      delegate_to: "{{ _cluster_quorum_host }}"
      run_once: true
      no_log: true

    - name: Prepare the blank devices with ceph-volume
      ceph_orchestrator.ceph.ceph_osd:
        fsid: "{{ _osd_fsid }}"
        conf: "{{ _osd_conf }}"
        devices: "{{ osd_devices }}"
        bootstrap_key: "{{ _osd_auth['keys'][_osd_bootstrap_user.entity] | default('') }}"
        cleaner_key: "{{ _osd_auth['keys'][_osd_cleanup_user.entity] | default('') }}"
        allow_loop_devices: "{{ ceph_allow_loop_devices | default(false) }}"
      register: _osd_prepare_result
      no_log: true
      # Run if the scan found blank or half-prepared devices. If the scan was skipped, `['?']` makes this true.
      when: _osd_scan.blank | default(['?']) | length > 0 or _osd_scan.unfinished | length > 0
  rescue:
    - name: Report why no OSD was made
      ansible.builtin.fail:
        msg: "{{ ansible_failed_result.msg | default('a task failed on another host') }}"
  always:
    # If the user existed before, it is not removed, and gets its former caps back.
    - name: Remove the bootstrap-osd key
      ceph_orchestrator.ceph.ceph_auth:
        fsid: "{{ _osd_fsid }}"
        users: "{{ _osd_users | ceph_orchestrator.ceph.absent_users }}"
      delegate_to: "{{ _cluster_quorum_host }}"
      run_once: true
      no_log: true
