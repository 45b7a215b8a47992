---
- name: Read which cluster the admin host belongs to
  ceph_orchestrator.ceph.ceph_ready_info:
    wait: 0
  register: _osd_cluster_info
  delegate_to: "{{ _cluster_quorum_host }}"
  run_once: true
  when: ceph_fsid is not defined

# In check mode the module only reports which devices are blank and which hold OSDs. A caller that lists only blank
# devices turns `osd_look_first` off, to skip this scan. `_osd_has_device_to_prepare` is then true if any host lists a
# device. If none does, no OSD is prepared, and this scan is the only source for the host's existing OSDs.
- name: Check the devices
  ceph_orchestrator.ceph.ceph_osd:
    fsid: "{{ _osd_fsid }}"
    devices: "{{ osd_devices }}"
    allow_loop_devices: "{{ ceph_allow_loop_devices | default(false) }}"
  check_mode: true
  diff: false
  changed_when: false
  register: _osd_scan
  when: osd_look_first or not _osd_has_device_to_prepare
