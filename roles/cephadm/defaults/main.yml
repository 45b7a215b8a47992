---
# Made from meta/argument_specs.yml by `make reference`.

# What to do. It is take_over or hand_back.
cephadm_task: "take_over"

# The address and labels of all hosts, by the names that they give themselves.
cephadm_hosts: {}

# For each of these hosts, the service of each container.
cephadm_daemons: {}

# The service of each container of this host.
cephadm_services: {}

# The services whose specs do not fit any more, each with settings for a new spec.
cephadm_changed_services: {}

# Address and port of each mgr's metrics, for cephadm's Prometheus.
cephadm_mgrs: []

# The address of the active mgr.
cephadm_active_mgr: ""
