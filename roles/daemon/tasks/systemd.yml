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
    # The contents of the Secrets that daemons get as files, such as a certificate, by name and key.
    secrets: "{{ daemon_given }}"
    daemons: "{{ daemon_instances }}"
    # The settings behind each config hash. They are stored, so that later plans can show what has changed.
    descriptions: "{{ ceph_descriptions | default(omit) }}"
    enabled: "{{ daemon_enabled }}"
    # The daemons to redeploy now, for a new image or a switch between packages and containers.
    renewed: "{{ ceph_renewed | default(omit) }}"
    # The daemons to restart unless they already run the installed version.
    upgraded: "{{ upgrade_daemons | default(omit) }}"
    wait: "{{ daemon_start_timeout }}"
    serve_wait: "{{ daemon_serve_timeout }}"
  # The result, with the unit of each daemon and whether it was restarted. Later tasks read it.
  register: daemon_kept
