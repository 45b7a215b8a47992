---
- name: Wipe the devices of destroyed OSDs
  ceph_orchestrator.ceph.ceph_osd_wipe:
    fsid: "{{ ceph_fsid }}"
    uuid: "{{ item.uuid }}"
    data: "{{ item.data }}"
  loop: "{{ retirement_wiped }}"

- name: Mark the OSDs as wiped in their stored requests
  ceph_orchestrator.ceph.ceph_retirement:
    fsid: "{{ ceph_fsid }}"
    # `filled` makes one command for each wiped OSD: mark its request as wiped.
    orders: "{{ retirement_wiped | ceph_orchestrator.ceph.filled(_retirement_wiped_template) }}"
  delegate_to: "{{ _cluster_admin_host }}"
  when: retirement_wiped | length > 0

- name: Wipe the OSDs of other clusters
  ceph_orchestrator.ceph.ceph_osd_wipe:
    fsid: "{{ item.fsid }}"
    uuid: "{{ item.uuid }}"
    device: "{{ item.device }}"
    data: true
  loop: "{{ retirement_foreign }}"
