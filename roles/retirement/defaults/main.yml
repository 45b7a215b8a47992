---
# Made from meta/argument_specs.yml by `make reference`.

# Commands with the action `check`, which ask whether an OSD is safe to destroy. If any OSD is not, the role changes
# nothing.
retirement_checked: []

# OSDs of this host to stop and remove, each with id and data. Their disks are not changed.
retirement_units: []

# Deployments of OSDs that are replaced, each with id and stage.
retirement_deployments: []

# Commands for the option `orders` of the module ceph_retirement. They run last.
retirement_orders: []

# Destroyed OSDs of this host to wipe, each with key, uuid and data.
retirement_wiped: []

# OSDs of other clusters to wipe off a device of this host, each with fsid, uuid and device.
retirement_foreign: []
