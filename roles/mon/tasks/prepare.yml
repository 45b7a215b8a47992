---
- name: Write the identity
  block:
    - name: Write the fsid and the keys of the cluster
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
    - name: Report why the identity was not written
      ansible.builtin.fail:
        msg: "{{ ansible_failed_result.msg | default('a task failed on another host') }}"

- name: Read the monmap that new mons join
  ceph_orchestrator.ceph.ceph_ready_info:
    fsid: "{{ _mon_identity.fsid }}"
    wait: 0
  register: _mon_seen
  delegate_to: "{{ _mon_identity.seed | default(_cluster_quorum_host, true) }}"
  when: _mon_joining
