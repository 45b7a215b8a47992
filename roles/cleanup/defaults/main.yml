---
# Made from meta/argument_specs.yml by `make reference`.

# Whether to remove data and keys too. After that the cluster cannot be restored.
cleanup_data: false

# Other services of the host to remove.
cleanup_services: []

# Daemons of this host whose data is removed if cleanup_data is set.
cleanup_daemons: []

# Devices with OSDs of the cluster. They are wiped if cleanup_data is set.
cleanup_devices: []

# The uuids of OSDs on logical volumes. They are removed if cleanup_data is set.
cleanup_osds: []

# `quick` wipes only labels and signatures. `complete` overwrites the whole disk.
cleanup_method: "quick"

# What the method `complete` writes to a disk.
cleanup_data_source: "zero"

# How many times the method `complete` overwrites a disk.
cleanup_iteration: 1
