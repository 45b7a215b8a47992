---
- name: Write the fsid and the keyrings
  block:
    - name: Write the keyrings of mon. and client.admin
      ansible.builtin.import_role:
        name: ceph_orchestrator.ceph.daemon
        tasks_from: identity
        rolespec_validate: false
      vars:
        daemon_fsid: "{{ _mon_identity.fsid }}"
        daemon_mon_key: "{{ _mon_identity.mon_key }}"
        daemon_admin_key: "{{ _mon_identity.admin_key }}"
        daemon_mons: "{{ _mon_members }}"
  rescue:
    - name: Report why the keyrings were not written
      ansible.builtin.fail:
        msg: "{{ ansible_failed_result.msg | default('a task failed on another host') }}"
