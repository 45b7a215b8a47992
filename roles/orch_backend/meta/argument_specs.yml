---
argument_specs:
  main:
    short_description: Turn the backend of ceph orch on or off
    description:
      - Makes ceph orch use the mgr module ceph_orchestrator, whose files the role addons writes.
    options:
      ceph_fsid:
        description: The fsid of the cluster. Another cluster is refused.
        type: str
      ceph_admin_host:
        description: The inventory host that runs Ceph's commands. By default it is that of the first mon.
        type: str
      orch_backend_enabled:
        description: Whether it is on.
        type: bool
        default: true
