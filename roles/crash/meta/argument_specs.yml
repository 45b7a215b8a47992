---
argument_specs:
  main:
    short_description: Send reports of crashed daemons to the Ceph cluster
    description:
      - >-
        Sends reports of crashed daemons to the cluster, where C(ceph crash ls) lists them. It makes the user
        C(client.crash) with Rook's caps, writes its keyring on the host, and runs Ceph's packaged C(ceph-crash).
        C(crash_state: absent) removes all of this except the user. A keyring that others wrote before stays. With
        C(crash_as_found: true) a C(ceph-crash) that ran before stays on too.
    options:
      ceph_fsid:
        description: The cluster's fsid. By default it is read from the hosts, or made for a new cluster.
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
          - With an absent state, whether a collector that ran before this role stays on. A keyring that others wrote
            always stays.
        type: bool
        default: false
      crash_record:
        description: A text that is stored with it. Later runs compare it to notice changes.
        type: str
        default: ""
      crash_resources:
        description: Its resource limits, as documented for the module ceph_systemd_service.
        type: dict
        default: {}
