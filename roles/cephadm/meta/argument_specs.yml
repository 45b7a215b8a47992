---
argument_specs:
  main:
    short_description: Take a cluster from cephadm, or give it back
    description:
      - Turns cephadm's module off, or gives it the cluster. No daemon stops. The play needs all hosts.
    options:
      ceph_fsid:
        description: The fsid of the cluster. Another cluster is refused.
        type: str
      ceph_admin_host:
        description: The inventory host that runs Ceph's commands. By default it is that of the first mon.
        type: str
      cephadm_task:
        description: What to do. It is take_over or hand_back.
        type: str
        default: take_over
      cephadm_hosts:
        description: The address and labels of all hosts, by the names that they give themselves.
        type: dict
        default: {}
      cephadm_daemons:
        description: For each of these hosts, the service of each container.
        type: dict
        default: {}
      cephadm_services:
        description: The service of each container of this host.
        type: dict
        default: {}
      cephadm_changed_services:
        description: The services whose specs do not fit any more, each with settings for a new spec.
        type: dict
        default: {}
      cephadm_mgrs:
        description: Address and port of each mgr's metrics, for cephadm's Prometheus.
        type: list
        elements: str
        default: []
      cephadm_active_mgr:
        description: The address of the active mgr.
        type: str
        default: ""
