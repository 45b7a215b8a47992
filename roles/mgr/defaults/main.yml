---
# Made from meta/argument_specs.yml by `make reference`.

# Mgr modules. Modules that are not listed are not changed.
mgr_modules:
  - {"name": "prometheus", "enabled": true}

# Ports of the dashboard and the metrics to open, such as `9283/tcp`.
# They are opened only if `ceph_firewall` is `managed`.
mgr_ports: []

# Seconds to wait for the mgrs of these hosts. With 0 the role does not wait.
mgr_active_timeout: 120

# Settings for the dashboard after its module is on. An empty value changes nothing.
mgr_dashboard: {}

# The mgrs of this host to remove.
mgr_removed: []

# Users to remove from the cluster, such as `mgr.b`.
mgr_removed_users: []
