---
# Made from meta/argument_specs.yml by `make reference`.

# The OBCs that need a bucket. See the option `claims` of `ceph_orchestrator.ceph.ceph_bucket_claim`.
buckets_wanted: []

# The OBCs whose bucket is deleted or whose access is revoked. See the option `removed` of that module.
buckets_removed: []

# The OBCs in `buckets_wanted` for which this host gets a file with the variables, each as `NAMESPACE/NAME`.
buckets_files: []

# The OBCs whose file is deleted from this host.
buckets_files_removed: []

# In Kubernetes, the namespace of the cluster.
buckets_namespace: ""

# The OBCs whose Secret, ConfigMap and ObjectBucket are written. See the option `claims` of
# `ceph_orchestrator.ceph.ceph_kubernetes_bucket_claim`.
buckets_objects: []

# The OBCs in `buckets_removed` whose ObjectBucket is set to the phase Released.
buckets_released: []
