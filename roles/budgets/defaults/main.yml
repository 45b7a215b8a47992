---
# Made from meta/argument_specs.yml by `make reference`.

# Whether the budgets exist.
budgets_state: "present"

# A text that is stored with them. Later runs compare it to notice changes.
budgets_record: ""

# The level of the CRUSH map at which pools can lose one bucket, such as `host`.
budgets_level: "host"

# The bucket of that level that is drained.
budgets_draining: ""

# The other buckets of that level. None of their OSDs may be evicted meanwhile.
budgets_domains: []

# Whether the data of the drained bucket stays where it is.
budgets_noout: false

# Buckets whose data may be moved again.
budgets_released: []

# The number of OSDs that may be evicted together while no bucket is drained.
budgets_most: 1

# The mons that are in maintenance. They may be evicted, and the others that much less.
budgets_mons_away: []
