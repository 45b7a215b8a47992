---
# Made from meta/argument_specs.yml by `make reference`.

# Whether the CronJob exists.
pruner_state: "present"

# A hash of the desired configuration. It is stored on deployment, so that later runs can detect changes.
pruner_record: ""
