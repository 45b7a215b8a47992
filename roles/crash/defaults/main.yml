---
# Made from meta/argument_specs.yml by `make reference`.

# Whether the host collects crash reports.
crash_state: "present"

# With an absent state, whether a collector that ran before this role stays on. A keyring that others wrote always
# stays.
crash_as_found: false

# A text that is stored with it. Later runs compare it to notice changes.
crash_record: ""

# Its resource limits, as documented for the module ceph_systemd_service.
crash_resources: {}
