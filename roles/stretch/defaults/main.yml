---
# Made from meta/argument_specs.yml by `make reference`.

# The name of the CRUSH rule for all pools. It is created if it is missing.
stretch_rule: "default_stretch_cluster_rule"

# The root of a new rule.
stretch_root: "default"

# A new rule puts the two copies of a site into different buckets of this type.
stretch_sub_failure_domain: "host"
