---
# Claims that must have their bucket, and claims that lose it: entries for the module ceph_bucket_claim.
buckets_wanted: []
buckets_removed: []

# The claims whose file this host gets or loses, each as NAMESPACE/NAME.
buckets_files: []
buckets_files_removed: []

# In Kubernetes: the cluster's namespace, and entries for the module ceph_kubernetes_bucket_claim.
buckets_namespace: ""
buckets_objects: []
buckets_released: []
