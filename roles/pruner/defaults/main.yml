---
# Made from meta/argument_specs.yml by `make reference`.

# Whether the CronJob exists.
pruner_state: "present"

# A text that is stored with it. Later runs compare it to notice changes.
pruner_record: ""
