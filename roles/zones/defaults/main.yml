---
# Made from meta/argument_specs.yml by `make reference`.

# Realms that the cluster must have. `keys_from` names an entry of `ceph_secrets`.
zones_realms: []

# Zone groups that the cluster must have. Each has a `name` and a `realm`.
zones_groups: []

# Zones that the cluster must have. Each has a `name`, a `zonegroup` and a `realm`.
zones_wanted: []

# Zones, zone groups and realms that are removed from this cluster.
zones_removed: []

# In Kubernetes, Secrets with the keys of realms. Their options are those of the module
# `ceph_orchestrator.ceph.ceph_kubernetes_secret`. The owner of each is its realm.
zones_secrets: []
