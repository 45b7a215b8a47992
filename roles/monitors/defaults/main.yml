---
# Made from meta/argument_specs.yml by `make reference`.

# Whether the ServiceMonitors exist.
monitors_state: "present"

# A text that is stored with them. Later runs compare it to notice changes.
monitors_record: ""
