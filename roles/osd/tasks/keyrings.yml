---
- name: Give OSDs the keys that Ceph has
  block:
    - name: Read the OSDs' keys in Ceph
      ceph_orchestrator.ceph.ceph_auth:
        fsid: "{{ _osd_fsid }}"
        users: "{{ _osd_work.rekeyed | ceph_orchestrator.ceph.filled(_osd_user) }}"
      register: _osd_keys
      delegate_to: "{{ _cluster_quorum_host }}"
      no_log: true

    # Otherwise they could not log in again when their mon restarts. If this fails, the old files show it next time.
    - name: Tell OSDs that are up their keys
      ceph_orchestrator.ceph.ceph_key_rotation:
        fsid: "{{ _osd_fsid }}"
        state: told
        live: "{{ _osd_work.told }}"
      delegate_to: "{{ _cluster_quorum_host }}"
      when: _osd_work.told | length > 0

    # The first file is for now. Each start writes it again from the label, which has the old key. The second file then
    # replaces it.
    - name: Write the keyrings of OSDs
      ansible.builtin.import_role:
        name: ceph_orchestrator.ceph.daemon
        tasks_from: keyrings
        rolespec_validate: false
      vars:
        daemon_keyrings: >-
          {{ (_osd_work.rekeyed | ceph_orchestrator.ceph.filled(_osd_keyring)
              + _osd_work.rekeyed | ceph_orchestrator.ceph.filled(_osd_kept_keyring))
             | ceph_orchestrator.ceph.with_keys(_osd_keys['keys']) }}
  rescue:
    - name: Report why OSDs did not get their keys
      ansible.builtin.fail:
        msg: "{{ ansible_failed_result.msg | default('a task failed on another host') }}"
