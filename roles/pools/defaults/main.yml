---
# Pools that the cluster must have: `name`, and all options of the module ceph_pool.
pools_wanted: []

# Names of pools that are deleted. A pool with images of block devices is refused.
pools_removed: []

# Those of them whose images are deleted first, although clients may use them.
pools_emptied: []

# Existing CRUSH rules, each with the root that it must take.
pools_rule_roots: {}
