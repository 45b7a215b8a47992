---
# Made from meta/argument_specs.yml by `make reference`.

# Groups that filesystems must have. Each has a `name` and a `filesystem`, and any option of the module
# `ceph_orchestrator.ceph.ceph_subvolume_group`.
subvolume_groups_wanted: []

# Groups that are deleted. Each has a `name` and a `filesystem`. One with subvolumes is refused.
subvolume_groups_removed: []
