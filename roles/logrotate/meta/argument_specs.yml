---
argument_specs:
  main:
    short_description: Rotate the logs of a host's Ceph daemons
    description:
      - >-
        Rotates the logs of a host's Ceph daemons by time and by size. It checks them every 15 minutes. The rules in
        Ceph's package stay on the host but are ignored. C(logrotate_state: absent) makes them valid again. A logrotate
        older than 3.21 (EL 9, Ubuntu 22.04) cannot ignore them, so there logs are rotated at least once a day.
    options:
      logrotate_state:
        description: Whether this role's rules rotate the host's logs.
        type: str
        choices: [present, absent]
        default: present
      logrotate_periodicity:
        description: How often each log is rotated.
        type: str
        choices: [hourly, daily, weekly, monthly]
        default: daily
      logrotate_max_size_mb:
        description: A log that reaches this size is rotated sooner.
        type: int
        default: 500
      logrotate_record:
        description: A text that is stored with it. Later runs compare it to notice changes.
        type: str
        default: ""
      logrotate_resources:
        description: Its resource limits, as documented for the module ceph_systemd_service.
        type: dict
        default: {}
