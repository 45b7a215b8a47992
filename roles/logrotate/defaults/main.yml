---
# Made from meta/argument_specs.yml by `make reference`.

# Whether this role's rules rotate the host's logs.
logrotate_state: "present"

# How often each log is rotated.
logrotate_periodicity: "daily"

# A log that reaches this size is rotated sooner.
logrotate_max_size_mb: 500

# A hash of the desired configuration. It is stored on deployment, so that later runs can detect changes.
logrotate_record: ""

# Its resource limits, as documented for the module ceph_systemd_service.
logrotate_resources: {}
