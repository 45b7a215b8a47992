---
# Made from meta/argument_specs.yml by `make reference`.

# Whether the budgets exist.
budgets_state: "present"

# A hash of the desired configuration. It is stored with the objects, so that later runs can detect changes.
budgets_record: ""

# The failure domain, which is the type of CRUSH bucket of which pools can lose one, such as `host`.
budgets_level: "host"

# The failure domain that is being drained, as the name of its CRUSH bucket.
budgets_draining: ""

# The other failure domains. None of their OSDs may be evicted during the drain.
budgets_domains: []

# Whether to set the flag `noout` on the drained failure domain.
budgets_noout: false

# CRUSH buckets on which the flag `noout` is unset.
budgets_released: []

# The number of OSDs that may be evicted together while no failure domain is drained.
budgets_most: 1

# The mons that are in maintenance. They may be evicted, and each lowers the budget of the other mons by one.
budgets_mons_away: []
