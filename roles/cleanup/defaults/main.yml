---
# Made from meta/argument_specs.yml by `make reference`.

# Whether to remove data and keys too. After that the cluster cannot be restored.
cleanup_data: false

# Other services of the host to remove.
cleanup_services: []

# Daemons of this host whose data is removed if cleanup_data is set.
cleanup_daemons: []

# Devices with OSDs of the cluster. They are cleared if cleanup_data is set.
cleanup_devices: []

# The uuids of OSDs on logical volumes. They are removed if cleanup_data is set.
cleanup_osds: []

# Whether to clear only labels and signatures, or the complete disk.
cleanup_method: "quick"

# The data that overwrites a complete disk.
cleanup_data_source: "zero"

# How many times a complete disk is overwritten.
cleanup_iteration: 1
