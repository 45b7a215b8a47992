---
# Made from meta/argument_specs.yml by `make reference`.

# Whether the ServiceMonitors exist.
monitors_state: "present"

# A hash of the desired configuration. It is stored with the objects, so that later runs can detect changes.
monitors_record: ""
