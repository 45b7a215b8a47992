---
# Made from meta/argument_specs.yml by `make reference`.

# What to do, as the module `ceph_kubernetes_volume_claim` documents it.
volume_claims_orders: []
