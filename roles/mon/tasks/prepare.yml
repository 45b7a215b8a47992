---
- name: Write the identity
  block:
    - name: Write the fsid and the keys of the cluster
      ansible.builtin.import_role:
        name: ceph_orchestrator.ceph.daemon
        tasks_from: identity
        rolespec_validate: false
      vars:
        daemon_fsid: "{{ _mon_fsid }}"
        daemon_mon_key: "{{ _mon_known_mon_key | default(_mon_offer.mon_key, true) }}"
        daemon_admin_key: "{{ _mon_known_admin_key | default(_mon_offer.admin_key, true) }}"
        daemon_mons: "{{ _mon_members }}"
  rescue:
    - name: Report why the identity was not written
      ansible.builtin.fail:
        msg: "{{ ansible_failed_result.msg | default('a task failed on another host') }}"

- name: Read the monmap that new mons join
  ceph_orchestrator.ceph.ceph_ready_info:
    fsid: "{{ _mon_fsid }}"
    wait: 0
  register: _mon_seen
  delegate_to: "{{ _mon_seed }}"
  when: _mon_joining
