---
argument_specs:
  main:
    short_description: Take OSDs and hosts out of service
    description:
      - >-
        Carries out the requests of C(orchestrator osd) and C(orchestrator host): asks Ceph, stops OSDs, and changes
        Ceph's maps. Its tasks C(wipe) clear the devices of destroyed OSDs. The orchestrator decides when each is due.
    options:
      ceph_fsid: &ceph_fsid
        description: The cluster's fsid. By default it is read from the hosts, or made for a new cluster.
        type: str
      ceph_admin_host: &ceph_admin_host
        description: The inventory host on which cluster commands run. By default it is that of the first mon.
        type: str
      retirement_checked:
        description: Orders with the action check. If Ceph objects to one of them, the role changes nothing.
        type: list
        elements: dict
        default: []
      retirement_units:
        description: OSDs of this host to stop and remove, each with id and data. Their disks are not changed.
        type: list
        elements: dict
        default: []
      retirement_deployments:
        description: Deployments of OSDs that are replaced, each with id and stage.
        type: list
        elements: dict
        default: []
      retirement_orders:
        description: Orders for the module ceph_retirement. They are carried out last.
        type: list
        elements: dict
        default: []
  wipe:
    short_description: Wipe the devices of destroyed OSDs
    options:
      ceph_fsid: *ceph_fsid
      ceph_admin_host: *ceph_admin_host
      retirement_wiped:
        description: Destroyed OSDs of this host to wipe, each with key, uuid and data.
        type: list
        elements: dict
        default: []
