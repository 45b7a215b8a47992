---
# Only for hosts. In Kubernetes, a daemon gets its new image when its Deployment is updated.
- name: Restart the daemons with the installed version
  ceph_orchestrator.ceph.ceph_systemd_upgrade:
    daemons: "{{ daemon_upgraded }}"
    wait: "{{ daemon_start_timeout }}"

# When the leader mon moves to a new Ceph release, the mgrs respawn their old binary, which fails with the new
# libraries.
- name: Start the mgrs that exited after the leader's upgrade, without systemd's delay
  ceph_orchestrator.ceph.ceph_systemd_upgrade:
    daemons: ["{{ item.name }}"]
    only_ended: true
    wait: 6
  delegate_to: "{{ item.host }}"
  loop: "{{ daemon_respawning | default([]) }}"
