---
- name: Open the ports of the daemons
  ceph_orchestrator.ceph.ceph_firewall:
    daemons: "{{ daemon_instances | map(attribute='type') | unique }}"
    ports: "{{ daemon_ports }}"
  when: ceph_firewall | default('') == 'managed'

- name: Run the daemons under systemd
  ceph_orchestrator.ceph.ceph_systemd_daemon:
    conf: "{{ daemon_conf }}"
    conf_defaults: "{{ daemon_conf_defaults }}"
    files: "{{ daemon_files }}"
    secrets: "{{ daemon_given }}"
    daemons: "{{ daemon_instances }}"
    descriptions: "{{ ceph_descriptions | default(omit) }}"
    enabled: "{{ daemon_enabled }}"
    renewed: "{{ ceph_renewed | default(omit) }}"
    upgraded: "{{ upgrade_daemons | default(omit) }}"
    wait: "{{ daemon_start_timeout }}"
    serve_wait: "{{ daemon_serve_timeout }}"
  # The result, with the unit of each daemon and whether it was restarted. Later tasks read it.
  register: daemon_kept
