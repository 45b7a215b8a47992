---
# Made from meta/argument_specs.yml by `make reference`.

# Whether the daemons are kept from starting, are stopped, or are started again.
shutdown_state: "started"

# The type of each daemon to hold, by the name of its unit.
shutdown_units: {}

# Who shuts the cluster down, and when.
shutdown_note: "by somebody"

# The types of the daemons to stop or start. Without any, all are meant.
shutdown_types: []
