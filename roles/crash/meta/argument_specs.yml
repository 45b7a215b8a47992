---
argument_specs:
  main:
    short_description: Send reports of crashed daemons to the Ceph cluster
    description:
      - >-
        Sends reports of crashed daemons to the cluster, where C(ceph crash ls) lists them. It creates the user
        C(client.crash) with Rook's caps, writes its keyring on the host, and runs Ceph's packaged C(ceph-crash).
        C(crash_state: absent) removes all of this except the user. A keyring that existed before this role ran is not
        removed. With C(crash_as_found: true), a C(ceph-crash) that was already running before is not stopped either.
    options:
      ceph_fsid:
        description: The cluster's fsid. By default it is read from the hosts, or generated for a new cluster.
        type: str
      ceph_admin_host:
        description: The inventory host on which cluster commands run. By default it is that of the first mon.
        type: str
      crash_state:
        description: Whether the host collects crash reports.
        type: str
        choices: [present, absent]
        default: present
      crash_as_found:
        description:
          - With C(crash_state=absent), whether to leave C(ceph-crash) running if it ran before this role set it up. A
            keyring that somebody else wrote is never removed.
        type: bool
        default: false
      crash_record:
        description: A hash of the desired configuration. It is stored on deployment, so that later runs can detect
          changes.
        type: str
        default: ""
      crash_resources:
        description: Its resource limits, as documented for the module ceph_systemd_service.
        type: dict
        default: {}
