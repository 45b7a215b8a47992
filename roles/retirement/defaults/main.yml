---
# Made from meta/argument_specs.yml by `make reference`.

# Orders with the action check. If Ceph objects to one of them, the role changes nothing.
retirement_checked: []

# OSDs of this host to stop and remove, each with id and data. Their disks are not changed.
retirement_units: []

# Deployments of OSDs that are replaced, each with id and stage.
retirement_deployments: []

# Orders for the module ceph_retirement. They are carried out last.
retirement_orders: []

# Destroyed OSDs of this host to wipe, each with key, uuid and data.
retirement_wiped: []
