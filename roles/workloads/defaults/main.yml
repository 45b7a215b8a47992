---
# Made from meta/argument_specs.yml by `make reference`.

# The drivers and gateways, with the options of `ceph_orchestrator.ceph.ceph_kubernetes_workload`.
workloads_wanted: []
