---
# What the cluster must have. The options of each entry are those of the module ceph_object_zone.
zones_realms: []
zones_groups: []
zones_wanted: []

# What is removed from this cluster: a `realm`, or its `zonegroup`, or their `zone` with its `pools`.
zones_removed: []

# In Kubernetes: Secrets with the keys of realms.
zones_secrets: []
