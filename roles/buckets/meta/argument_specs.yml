---
argument_specs:
  main:
    short_description: Manage the buckets of ObjectBucketClaims
    description:
      - Creates a user and a bucket for each ObjectBucketClaim (OBC), and writes the environment variables that an
        application needs. It never takes a bucket from another user. It deletes buckets or revokes access only for the
        OBCs in C(buckets_removed).
    options:
      ceph_fsid:
        description: The cluster's fsid. By default it is read from the hosts, or generated for a new cluster.
        type: str
      ceph_admin_host:
        description: The inventory host on which cluster commands run. By default it is that of the first mon.
        type: str
      buckets_wanted:
        description: The OBCs that need a bucket. See the option I(claims) of
          M(ceph_orchestrator.ceph.ceph_bucket_claim).
        type: list
        elements: dict
        default: []
      buckets_removed:
        description: The OBCs whose bucket is deleted or whose access is revoked. See the option I(removed) of that
          module.
        type: list
        elements: dict
        default: []
      buckets_files:
        description: The OBCs in I(buckets_wanted) for which this host gets a file with the variables, each as
          C(NAMESPACE/NAME).
        type: list
        elements: str
        default: []
      buckets_files_removed:
        description: The OBCs whose file is deleted from this host.
        type: list
        elements: str
        default: []
      buckets_namespace:
        description: In Kubernetes, the namespace of the cluster.
        type: str
        default: ""
      buckets_objects:
        description: The OBCs whose Secret, ConfigMap and ObjectBucket are written. See the option I(claims) of
          M(ceph_orchestrator.ceph.ceph_kubernetes_bucket_claim).
        type: list
        elements: dict
        default: []
      buckets_released:
        description: The OBCs in I(buckets_removed) whose ObjectBucket is set to the phase Released.
        type: list
        elements: str
        default: []
