---
argument_specs:
  main:
    short_description: Run the COSI driver and NVMe-oF gateways in Kubernetes
    description:
      - Writes or removes the Kubernetes objects of Ceph's COSI driver and of NVMe-oF gateways. Bare hosts have no
        equivalent. The variable C(daemon_cluster) has the CephCluster.
    options:
      ceph_descriptions:
        description: The settings from which each config hash (C(record)) was computed. They are stored with the hash,
          so that later plans can show what has changed.
        type: dict
      ceph_admin_host:
        description: The inventory host that connects to the API server. By default it is that of the first mon.
        type: str
      workloads_wanted:
        description: The drivers and gateways, with the options of M(ceph_orchestrator.ceph.ceph_kubernetes_workload).
        type: list
        elements: dict
        default: []
