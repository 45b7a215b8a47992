---
argument_specs:
  main:
    short_description: Give Prometheus the performance counters of a host's Ceph daemons
    description:
      - >-
        Gives Prometheus the performance counters of a host's daemons. It makes the user C(client.ceph-exporter) with
        Rook's caps, writes its keyring, and runs Ceph's C(ceph-exporter). In Kubernetes this is the Deployment
        C(rook-ceph-exporter-<node>) behind the Service C(rook-ceph-exporter) (port 9926). Bare hosts need a package
        that has C(ceph-exporter.service). C(exporter_state: absent) removes all of this except the user. The planner
        uses this role only in Kubernetes.
    options:
      ceph_fsid:
        description: The cluster's fsid. By default it is read from the hosts, or generated for a new cluster.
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
        description: A hash of the desired configuration. It is stored on deployment, so that later runs can detect
          changes.
        type: str
        default: ""
      exporter_resources:
        description: Its resource limits, as documented for the module ceph_systemd_service.
        type: dict
        default: {}
