---
argument_specs:
  main:
    short_description: Give Prometheus the performance counters of a host's Ceph daemons
    description:
      - Makes the exporter's user and its keyring, and runs or removes Ceph's exporter.
    options:
      ceph_fsid:
        description: The cluster's fsid. By default it is read from the hosts, or made for a new cluster.
        type: str
      ceph_admin_host:
        description: The inventory host on which cluster commands run. By default it is that of the first mon.
        type: str
      exporter_state:
        description: Whether the host runs an exporter.
        type: str
        choices: [present, absent]
        default: present
      exporter_record:
        description: A text that is stored with it. Later runs compare it to notice changes.
        type: str
        default: ""
      exporter_resources:
        description: Its resource limits, as documented for the module ceph_systemd_service.
        type: dict
        default: {}
