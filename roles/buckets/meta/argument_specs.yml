---
argument_specs:
  main:
    short_description: Keep the buckets of bucket claims
    description:
      - Gives each bucket claim a user and a bucket, and writes the variables that an application needs. It never takes
        a bucket from another user. Only claims in C(buckets_removed) lose something.
    options:
      ceph_fsid:
        description: The cluster's fsid. By default it is read from the hosts, or made for a new cluster.
        type: str
      ceph_admin_host:
        description: The inventory host on which cluster commands run. By default it is that of the first mon.
        type: str
      buckets_wanted:
        description: The option I(claims) of the module M(ceph_orchestrator.ceph.ceph_bucket_claim).
        type: list
        elements: dict
        default: []
      buckets_removed:
        description: The option I(removed) of that module.
        type: list
        elements: dict
        default: []
      buckets_files:
        description: The claims of I(buckets_wanted) whose file this host gets, each as C(NAMESPACE/NAME).
        type: list
        elements: str
        default: []
      buckets_files_removed:
        description: The claims whose file this host loses.
        type: list
        elements: str
        default: []
      buckets_namespace:
        description: In Kubernetes, the namespace of the cluster.
        type: str
        default: ""
      buckets_objects:
        description: The option I(claims) of the module M(ceph_orchestrator.ceph.ceph_kubernetes_bucket_claim).
        type: list
        elements: dict
        default: []
      buckets_released:
        description: The claims of I(buckets_removed) that have an ObjectBucket.
        type: list
        elements: str
        default: []
