---
argument_specs:
  main:
    short_description: Manage the PersistentVolumeClaims of OSDs and mons
    description:
      - Creates the PersistentVolumeClaims (PVCs) of device sets, and the Jobs that prepare OSDs on them. It also
        enlarges and deletes PVCs. It works only in Kubernetes.
    options:
      ceph_fsid:
        description: The cluster's fsid.
        type: str
      ceph_admin_host:
        description: The inventory host that talks to Kubernetes. By default it is the first host of the play.
        type: str
      daemon_cluster:
        description: The CephCluster, with its metadata and spec.
        type: dict
      volume_claims_orders:
        description: What to do, as the module C(ceph_kubernetes_volume_claim) documents it.
        type: list
        elements: dict
        default: []
