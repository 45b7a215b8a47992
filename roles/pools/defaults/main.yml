---
# Made from meta/argument_specs.yml by `make reference`.

# Pools that the cluster must have. Their options are those of `ceph_orchestrator.ceph.ceph_pool`.
pools_wanted: []

# Names of pools to delete with all their data. A pool with RBD images is not deleted, and the role fails.
pools_removed: []

# Maps existing CRUSH rules to the CRUSH root that each must use. The data of their pools moves to that root.
pools_rule_roots: {}

# Names of pools in `pools_removed` whose images are deleted first, although clients may use them.
pools_emptied: []
