---
# Made from meta/argument_specs.yml by `make reference`.

# The option `claims` of the module `ceph_orchestrator.ceph.ceph_bucket_claim`.
buckets_wanted: []

# The option `removed` of that module.
buckets_removed: []

# The claims of `buckets_wanted` whose file this host gets, each as `NAMESPACE/NAME`.
buckets_files: []

# The claims whose file this host loses.
buckets_files_removed: []

# In Kubernetes, the namespace of the cluster.
buckets_namespace: ""

# The option `claims` of the module `ceph_orchestrator.ceph.ceph_kubernetes_bucket_claim`.
buckets_objects: []

# The claims of `buckets_removed` that have an ObjectBucket.
buckets_released: []
