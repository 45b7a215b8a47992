---
argument_specs:
  main:
    short_description: Restart one daemon safely
    description:
      - Waits until a daemon of this host can stop safely, restarts it, and waits until it is back.
    options:
      ceph_fsid:
        description: The fsid of the cluster. Another cluster is refused.
        type: str
      ceph_admin_host:
        description: The inventory host that runs Ceph's commands. By default it is that of the first mon.
        type: str
      restart_daemon:
        description: The name of the daemon, such as osd.3.
        type: str
        default: ""
      restart_other_osds:
        description: If I(restart_daemon) is an OSD, further OSDs of this host that restart together with it.
        type: list
        elements: str
        default: []
      restart_asks:
        description: Whether an OSD restarts only when its placement groups would stay active without it.
        type: bool
        default: true
