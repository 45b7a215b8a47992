---
# The gateways of this host: `id` and `settings`, and if needed `record` and `resources` of each.
rgw_daemons: []

# Options in the mons for gateways: `section`, `name` and `value` of each.
rgw_settings: []

# Seconds to wait until they serve. With 0 the role does not wait.
rgw_timeout: 120

# Gateways of this host to remove.
rgw_removed: []

# Options to remove from the mons together with these gateways: `section` and `name` of each.
rgw_removed_settings: []
