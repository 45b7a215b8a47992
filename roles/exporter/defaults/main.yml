---
# Made from meta/argument_specs.yml by `make reference`.

# Whether the host runs an exporter.
exporter_state: "present"

# A text that is stored with it. Later runs compare it to notice changes.
exporter_record: ""

# Its resource limits, as documented for the module ceph_systemd_service.
exporter_resources: {}
