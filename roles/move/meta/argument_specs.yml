---
argument_specs:
  main:
    short_description: Throttle the movement of data
    description:
      - Pins placement groups to their current OSDs while disks are added or removed, and then moves them a few at a
        time. Run it again until all data has moved.
    options:
      ceph_fsid:
        description: The fsid of the cluster. Another cluster is refused.
        type: str
      ceph_admin_host:
        description: The inventory host that runs Ceph's commands. By default it is that of the first mon.
        type: str
      move_action:
        description: V(hold) lets new OSDs start without data. V(advance) moves the next placement groups. V(pause),
          V(undo) and V(resume) control what later runs with V(advance) do.
        type: str
        default: advance
      move_share:
        description: The share of objects that may be misplaced at a time.
        type: float
        default: 0.05
      move_hours:
        description: The time of day during which data may be moved, such as 22:00-06:00.
        type: str
        default: ""
      move_replaced:
        description: Destroyed OSDs whose ids are reused by new disks.
        type: list
        elements: int
        default: []
