---
# Only for hosts: a pod gets its new image with its description.
- name: Restart the daemons with the installed version
  ceph_orchestrator.ceph.ceph_systemd_upgrade:
    daemons: "{{ daemon_upgraded }}"
    wait: "{{ daemon_start_timeout }}"

# A leader of a new release makes the mgrs run their old program again, which fails with the new libraries.
- name: Start mgrs that the new leader has ended, without systemd's delay
  ceph_orchestrator.ceph.ceph_systemd_upgrade:
    daemons: ["{{ item.name }}"]
    only_ended: true
    wait: 6
  delegate_to: "{{ item.host }}"
  loop: "{{ daemon_respawning | default([]) }}"
