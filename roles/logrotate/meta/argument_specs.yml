---
argument_specs:
  main:
    short_description: Rotate the logs of a host's Ceph daemons
    description:
      - >-
        Rotates the logs of a host's Ceph daemons by time and by size. It checks them every 15 minutes. The rules from
        Ceph's package remain on the host but are ignored. With C(logrotate_state: absent) they apply again. A logrotate
        older than 3.21 (EL 9, Ubuntu 22.04) cannot ignore them, so on such hosts logs are rotated at least once a day.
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
        description: A hash of the desired configuration. It is stored on deployment, so that later runs can detect
          changes.
        type: str
        default: ""
      logrotate_resources:
        description: Its resource limits, as documented for the module ceph_systemd_service.
        type: dict
        default: {}
