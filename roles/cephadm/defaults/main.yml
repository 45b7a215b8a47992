---
# Made from meta/argument_specs.yml by `make reference`.

# `take_over` takes the cluster from cephadm. `hand_back` gives it to cephadm.
cephadm_task: "take_over"

# The address and labels of each host, by the hostname that the host itself reports.
cephadm_hosts: {}

# For each of these hosts, the cephadm service to which each container belongs.
cephadm_daemons: {}

# The cephadm service to which each container of this host belongs.
cephadm_services: {}

# The cephadm services whose specs are outdated, each with the settings for a new spec.
cephadm_changed_services: {}

# Address and port of each mgr's metrics, for cephadm's Prometheus.
cephadm_mgrs: []

# The address of the active mgr.
cephadm_active_mgr: ""
