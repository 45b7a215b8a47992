---
# Made from meta/argument_specs.yml by `make reference`.

# Pools that the cluster must have. Their options are those of `ceph_orchestrator.ceph.ceph_pool`.
pools_wanted: []

# Names of pools that are deleted with all their data. One with images of block devices is refused.
pools_removed: []

# Existing CRUSH rules, each with the root that it must take. Their pools move there.
pools_rule_roots: {}

# Names of pools in `pools_removed` whose images are deleted first, although clients may use them.
pools_emptied: []
