---
argument_specs:
  main:
    short_description: Take a cluster from cephadm, or give it back
    description:
      - Disables cephadm's mgr module, or hands the cluster over to it. No daemon stops. The play must include all
        hosts.
    options:
      ceph_fsid:
        description: The fsid of the cluster. Another cluster is refused.
        type: str
      ceph_admin_host:
        description: The inventory host that runs Ceph's commands. By default it is that of the first mon.
        type: str
      cephadm_task:
        description: V(take_over) takes the cluster from cephadm. V(hand_back) gives it to cephadm.
        type: str
        default: take_over
      cephadm_hosts:
        description: The address and labels of each host, by the hostname that the host itself reports.
        type: dict
        default: {}
      cephadm_daemons:
        description: For each of these hosts, the cephadm service to which each container belongs.
        type: dict
        default: {}
      cephadm_services:
        description: The cephadm service to which each container of this host belongs.
        type: dict
        default: {}
      cephadm_changed_services:
        description: The cephadm services whose specs are outdated, each with the settings for a new spec.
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
