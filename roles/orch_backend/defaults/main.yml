---
# Made from meta/argument_specs.yml by `make reference`.

# Whether it is on.
orch_backend_enabled: true
