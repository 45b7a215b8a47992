---
# Mgr modules. Modules that are not listed stay as they are.
mgr_modules:
  - {name: prometheus, enabled: true}

# Seconds to wait for the mgrs of these hosts. With 0 the role does not wait.
mgr_active_timeout: 120

# Mgrs of this host to remove, and users to remove from the cluster.
mgr_removed: []
mgr_removed_users: []

# Settings for the dashboard after its module is on: `certificate` (whether it needs one) and `password` (`name` and
# `key` of an entry in `ceph_secrets`). Without a password the admin keeps the present one, or gets a random one. An
# empty value changes nothing.
mgr_dashboard: {}

# Ports of the dashboard and the metrics to open, with `ceph_firewall: managed`.
mgr_ports: []
