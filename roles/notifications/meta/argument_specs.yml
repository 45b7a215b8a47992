---
argument_specs:
  main:
    short_description: Manage the topics of object stores and the notifications of buckets
    description:
      - Creates topics in object stores, and configures which events of a bucket are sent to them. Other notifications
        of a bucket are not changed. Only entries with the state C(absent) are removed.
    options:
      ceph_fsid:
        description: The cluster's fsid. By default it is read from the hosts, or generated for a new cluster.
        type: str
      ceph_admin_host:
        description: The inventory host on which cluster commands run. By default it is that of the first mon.
        type: str
      ceph_secrets:
        description: Users and passwords for the I(login_from) of topics, by name and key.
        type: dict
      notifications_topics:
        description: The topics, with the options of M(ceph_orchestrator.ceph.ceph_bucket_notification).
        type: list
        elements: dict
        default: []
      notifications_wanted:
        description: The notifications, with the options of M(ceph_orchestrator.ceph.ceph_bucket_notification).
        type: list
        elements: dict
        default: []
