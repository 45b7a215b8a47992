---
# Groups that filesystems must have: `name`, `filesystem`, and all options of the module ceph_subvolume_group.
subvolume_groups_wanted: []

# Groups that are deleted: `name` and `filesystem`. A group that has subvolumes is refused.
subvolume_groups_removed: []
