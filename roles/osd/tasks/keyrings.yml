---
# `_osd_work.rekeyed` lists this host's OSDs whose key was changed in Ceph, and `_osd_work.told` those of them that run
# and can receive it without a restart. The filter `filled` copies a template for each OSD.
- name: Update the OSDs to the keys that the mons have
  block:
    - name: Read the OSDs' keys in Ceph
      ceph_orchestrator.ceph.ceph_auth:
        fsid: "{{ _osd_fsid }}"
        users: "{{ _osd_work.rekeyed | ceph_orchestrator.ceph.filled(_osd_user) }}"
      register: _osd_keys
      delegate_to: "{{ _cluster_quorum_host }}"
      no_log: true

    # Otherwise the OSDs could not authenticate again when their mon restarts. If this fails, the next run notices the
    # outdated keyring files.
    - name: Send the new keys to the running OSDs
      ceph_orchestrator.ceph.ceph_key_rotation:
        fsid: "{{ _osd_fsid }}"
        state: told
        live: "{{ _osd_work.told }}"
      delegate_to: "{{ _cluster_quorum_host }}"
      when: _osd_work.told | length > 0

    # Each OSD gets two files. `keyring` is used now, but each start rewrites it from the disk's label, which has the
    # old key. The start then overwrites it with the second file, `keyring.UUID`.
    - name: Write the keyrings of OSDs
      ansible.builtin.import_role:
        name: ceph_orchestrator.ceph.daemon
        tasks_from: keyrings
        rolespec_validate: false
      vars:
        daemon_keyrings: >-
          {{ (_osd_work.rekeyed | ceph_orchestrator.ceph.filled(_osd_keyring)
              + _osd_work.rekeyed | ceph_orchestrator.ceph.filled(_osd_persistent_keyring))
             | ceph_orchestrator.ceph.with_keys(_osd_keys['keys']) }}
  rescue:
    - name: Report why OSDs did not get their keys
      ansible.builtin.fail:
        msg: "{{ ansible_failed_result.msg | default('a task failed on another host') }}"
