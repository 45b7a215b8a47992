---
# Made from meta/argument_specs.yml by `make reference`.

# Whether the host collects crash reports.
crash_state: "present"

# With `crash_state=absent`, whether to leave `ceph-crash` running if it ran before this role set it up. A keyring that
# somebody else wrote is never removed.
crash_as_found: false

# A hash of the desired configuration. It is stored on deployment, so that later runs can detect changes.
crash_record: ""

# Its resource limits, as documented for the module ceph_systemd_service.
crash_resources: {}
