---
# Made from meta/argument_specs.yml by `make reference`.

# The gateways of this host.
rgw_daemons: []

# Options in the configuration database for gateways. On hosts, ceph.conf has the options instead.
rgw_settings: []

# Seconds to wait until the gateways serve. With 0 the role does not wait.
rgw_timeout: 120

# The gateways of this host to remove, with their users.
rgw_removed: []

# Options in the configuration database to remove together with these gateways.
rgw_removed_settings: []
