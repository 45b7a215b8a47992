---
argument_specs:
  main:
    short_description: Manage the realms, zone groups and zones of multisite object stores
    description:
      - Creates realms or pulls them from another cluster, and creates their zone groups and zones. The pools must
        exist. It never changes which zone is the master, and it never shows a key. Only what is in C(zones_removed) is
        deleted. The entries of the lists have the options of the module M(ceph_orchestrator.ceph.ceph_object_zone).
    options:
      ceph_fsid:
        description: The cluster's fsid. By default it is read from the hosts, or generated for a new cluster.
        type: str
      ceph_admin_host:
        description: The inventory host on which cluster commands run. By default it is that of the first mon.
        type: str
      ceph_secrets:
        description: Secrets by name and key, as in Kubernetes. Keep them in an encrypted file (Ansible Vault).
        type: dict
      zones_realms:
        description: Realms that the cluster must have. I(keys_from) names an entry of O(ceph_secrets).
        type: list
        elements: dict
        default: []
      zones_groups:
        description: Zone groups that the cluster must have. Each has a I(name) and a I(realm).
        type: list
        elements: dict
        default: []
      zones_wanted:
        description: Zones that the cluster must have. Each has a I(name), a I(zonegroup) and a I(realm).
        type: list
        elements: dict
        default: []
      zones_removed:
        description: Zones, zone groups and realms that are removed from this cluster.
        type: list
        elements: dict
        default: []
      zones_secrets:
        description:
          - In Kubernetes, Secrets with the keys of realms. Their options are those of the module
            M(ceph_orchestrator.ceph.ceph_kubernetes_secret). The owner of each is its realm.
        type: list
        elements: dict
        default: []
