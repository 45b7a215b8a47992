---
# The identity is the fsid and the keys of mon. and client.admin. `_mon_identity` combines what the hosts report, and
# lists the `problems` that must stop the role.
- name: Read which cluster the hosts belong to
  block:
    - name: Read the identity on the hosts
      ansible.builtin.import_role:
        name: ceph_orchestrator.ceph.daemon
        tasks_from: identity_info
        rolespec_validate: false
      vars:
        daemon_fsid: "{{ ceph_fsid | default('') }}"
        daemon_admin_host: "{{ _cluster_quorum_host }}"
  rescue:
    - name: Report why the identity is unknown
      ansible.builtin.fail:
        msg: "{{ ansible_failed_result.msg | default('a task failed on another host') }}"

- name: Make sure that the mons may be set up
  ansible.builtin.assert:
    that: ansible_version.full is version('2.16', '>=') and _mon_identity.problems | length == 0
    fail_msg: >-
      {{ _mon_identity.problems | join('; ')
         or 'ansible-core 2.16 or newer is needed, this is ' ~ ansible_version.full }}
    quiet: true
