---
# The filter `filled` copies a template from vars/main.yml for each entry of a list, with that entry's values. For the
# RGW `a`, the result is `{entity: client.rgw.a, state: absent}`.
- name: Remove the options of removed RGWs
  ceph_orchestrator.ceph.ceph_config:
    fsid: "{{ ceph_fsid | default('') }}"
    settings: "{{ rgw_removed_settings | ceph_orchestrator.ceph.filled(_rgw_absent_setting) }}"
  delegate_to: "{{ _cluster_quorum_host }}"
  when: rgw_removed_settings | length > 0

- name: Remove the users of removed RGWs
  block:
    - name: Remove the users
      ceph_orchestrator.ceph.ceph_auth:
        fsid: "{{ ceph_fsid | default('') }}"
        users: "{{ rgw_removed | ceph_orchestrator.ceph.filled(_rgw_absent_user) }}"
      delegate_to: "{{ _cluster_quorum_host }}"
      no_log: true
  # `no_log` also hides the error message, so show it here.
  rescue:
    - name: Report why the users were not removed
      ansible.builtin.fail:
        msg: "{{ ansible_failed_result.msg | default('a task failed on another host') }}"
