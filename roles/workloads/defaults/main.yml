---
# COSI drivers and NVMe-oF gateways, with the options of the module ceph_kubernetes_workload.
workloads_wanted: []
