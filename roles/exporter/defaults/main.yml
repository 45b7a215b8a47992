---
# Made from meta/argument_specs.yml by `make reference`.

# Whether the host runs an exporter.
exporter_state: "present"

# A hash of the desired configuration. It is stored on deployment, so that later runs can detect changes.
exporter_record: ""

# Its resource limits, as documented for the module ceph_systemd_service.
exporter_resources: {}
