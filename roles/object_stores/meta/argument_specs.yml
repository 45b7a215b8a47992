---
argument_specs:
  main:
    short_description: Manage the object stores of a Ceph cluster
    description:
      - Creates the realm, the zone group and the zone of each object store. The role C(pools) creates their pools
        first, and the role C(rgw) runs the gateways afterwards. It removes only the stores that
        C(object_stores_removed) names, and refuses those that have buckets.
    options:
      ceph_fsid:
        description: The cluster's fsid. By default it is read from the hosts, or generated for a new cluster.
        type: str
      ceph_admin_host:
        description: The inventory host on which cluster commands run. By default it is that of the first mon.
        type: str
      object_stores_wanted:
        description:
          - Object stores that the cluster must have. Each has a I(name), and any option of the module
            M(ceph_orchestrator.ceph.ceph_object_store).
        type: list
        elements: dict
        default: []
      ceph_secrets:
        description: The values for O(object_stores_secret_settings), by name and key.
        type: dict
      object_stores_secret_settings:
        description: Options in the configuration database, each with C(section), C(name), and a C(secret) of C(name)
          and C(key).
        type: list
        elements: dict
        default: []
      object_stores_external:
        description: Stores whose gateways run elsewhere, as for M(ceph_orchestrator.ceph.ceph_object_store).
        type: list
        elements: dict
        default: []
      object_stores_forgotten:
        description: External stores whose addresses and keys are deleted from the config-key store.
        type: list
        elements: str
        default: []
      object_stores_removed:
        description: Object stores to remove, with their gateways.
        type: list
        elements: dict
        default: []
        options:
          name:
            description: The store's name.
            type: str
            required: true
          pools:
            description: Pools that are removed too, with all their data.
            type: list
            elements: str
          shared_pool:
            description: The shared pool with the store's metadata. The pool is not deleted.
            type: str
          zone:
            description: The zone that the store serves, if it has no zone of its own. The zone is not deleted.
            type: str
          zonegroup:
            description: The zone group of that zone.
            type: str
          realm:
            description: The realm of that zone.
            type: str
          gateways:
            description: Its gateways, which are stopped first.
            type: list
            elements: dict
            options:
              id:
                description: The gateway's id, such as C(objects.a).
                type: str
                required: true
              settings:
                description: The options that C(ceph.conf) has for it. They are removed too.
                type: dict
          settings:
            description: The options in the configuration database for its gateways, each with C(section) and C(name).
            type: list
            elements: dict
