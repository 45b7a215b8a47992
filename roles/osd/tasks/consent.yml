---
- name: Ask Ceph whether these OSDs may be stopped together
  ceph_orchestrator.ceph.ceph_osd_ok_to_stop_info:
    fsid: "{{ _osd_fsid }}"
    osds: "{{ _osd_restarts }}"
  register: _osd_ok_to_stop
  delegate_to: "{{ _cluster_quorum_host }}"
  run_once: true

- name: Make sure that Ceph allows the restart
  ansible.builtin.assert:
    that: _osd_ok_to_stop.ok or not osd_restarts_need_consent
    fail_msg: "no OSD is restarted: osd.{{ _osd_restarts | join(', osd.') }}: {{ _osd_ok_to_stop.reason }}"
    quiet: true
