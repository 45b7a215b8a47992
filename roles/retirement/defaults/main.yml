---
# Made from meta/argument_specs.yml by `make reference`.

# The OSDs that must be safe to destroy, or the role changes nothing. Each is an entry for the option `orders` of the
# module ceph_retirement, with the action `check`.
retirement_checked: []

# OSDs of this host to stop and remove, each with its `id`. Its `data` is `delete` to delete its data folder, or `aside`
# to rename that. Their disks are not changed.
retirement_units: []

# Deployments of OSDs that are replaced, each with the OSD's `id` and the `stage` of its replacement, such as
# `in-progress` or `ready-for-swap`.
retirement_deployments: []

# What to do in Ceph after the steps above, such as to mark an OSD out or to destroy it. Each is an entry for the option
# `orders` of the module ceph_retirement.
retirement_orders: []

# Destroyed OSDs of this host to wipe, each with its `uuid` and the `key` of its stored request. If its `data` is false,
# only the database and the WAL are wiped.
retirement_wiped: []

# OSDs of other clusters to wipe off a device of this host, each with fsid, uuid and device.
retirement_foreign: []
