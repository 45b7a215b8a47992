---
# Whether to remove data and keys too. After that the cluster cannot be restored.
cleanup_data: false

# Other services to remove: addons, crash, logrotate.
cleanup_services: []

# With cleanup_data: daemons of this host whose data is removed, devices that hold OSDs of the cluster, and the
# uuids of OSDs on logical volumes.
cleanup_daemons: []
cleanup_devices: []
cleanup_osds: []

# How to clear disks: quick or complete; and for complete with zero or random data, and how many times.
cleanup_method: quick
cleanup_data_source: zero
cleanup_iteration: 1
