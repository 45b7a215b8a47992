---
argument_specs:
  main:
    short_description: Take OSDs and hosts out of service
    description:
      - >-
        Carries out the requests of C(orchestrator osd) and C(orchestrator host): runs Ceph's safety checks, stops OSDs,
        and changes Ceph's maps. The entry point C(wipe) wipes the devices of destroyed OSDs. The orchestrator decides
        when to run each step.
    options:
      ceph_fsid: &ceph_fsid
        description: The cluster's fsid. By default it is read from the hosts, or generated for a new cluster.
        type: str
      ceph_admin_host: &ceph_admin_host
        description: The inventory host on which cluster commands run. By default it is that of the first mon.
        type: str
      retirement_checked:
        description: The OSDs that must be safe to destroy, or the role changes nothing. Each is an entry for the option
          I(orders) of the module ceph_retirement, with the action C(check).
        type: list
        elements: dict
        default: []
      retirement_units:
        description: OSDs of this host to stop and remove, each with its I(id). Its I(data) is C(delete) to delete its
          data folder, or C(aside) to rename that. Their disks are not changed.
        type: list
        elements: dict
        default: []
      retirement_deployments:
        description: Deployments of OSDs that are replaced, each with the OSD's I(id) and the I(stage) of its
          replacement, such as C(in-progress) or C(ready-for-swap).
        type: list
        elements: dict
        default: []
      retirement_orders:
        description: What to do in Ceph after the steps above, such as to mark an OSD out or to destroy it. Each is an
          entry for the option I(orders) of the module ceph_retirement.
        type: list
        elements: dict
        default: []
  wipe:
    short_description: Wipe the devices of destroyed OSDs
    options:
      ceph_fsid: *ceph_fsid
      ceph_admin_host: *ceph_admin_host
      retirement_wiped:
        description: Destroyed OSDs of this host to wipe, each with its I(uuid) and the I(key) of its stored request.
          If its I(data) is false, only the database and the WAL are wiped.
        type: list
        elements: dict
        default: []
      retirement_foreign:
        description: OSDs of other clusters to wipe off a device of this host, each with fsid, uuid and device.
        type: list
        elements: dict
        default: []
