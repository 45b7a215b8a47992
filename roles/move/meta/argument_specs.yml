---
argument_specs:
  main:
    short_description: Moves data gently
    description:
      - Holds data while disks come or go, and releases it at a set pace. Run it again until the move has ended.
    options:
      ceph_fsid:
        description: The fsid of the cluster. Another cluster is refused.
        type: str
      ceph_admin_host:
        description: The inventory host that runs Ceph's commands. By default it is that of the first mon.
        type: str
      move_action:
        description: One of hold, advance, pause, undo and resume.
        type: str
        default: advance
      move_share:
        description: The share of objects that may be misplaced at a time.
        type: float
        default: 0.05
      move_hours:
        description: When data may be sent, such as 22:00-06:00.
        type: str
        default: ""
      move_replaced:
        description: The destroyed OSDs whose ids new disks get.
        type: list
        elements: int
        default: []
