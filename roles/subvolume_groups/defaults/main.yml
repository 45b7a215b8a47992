---
# Made from meta/argument_specs.yml by `make reference`.

# Groups that filesystems must have. Each has a `name` and a `filesystem`, and any option of the module
# `ceph_orchestrator.ceph.ceph_subvolume_group`.
subvolume_groups_wanted: []

# Groups to delete. Each has a `name` and a `filesystem`. A group with subvolumes is not deleted, and the role fails.
subvolume_groups_removed: []
