---
argument_specs:
  main:
    short_description: Limit in Kubernetes how many OSDs may be evicted
    description:
      - Writes disruption budgets in Kubernetes, which say how many OSDs may be evicted. Usually one budget covers all
        OSDs. While a failure domain is drained, each other domain has a budget that allows no eviction, and Ceph's flag
        C(noout) keeps the drained domain's data where it is. The planner chooses between them by Ceph's state, if
        C(disruptionManagement.managePodBudgets) is set. Mons in maintenance are taken out of the mons' budget, and
        leave less of it to the others. On bare hosts this role does nothing.
    options:
      ceph_fsid:
        description: The cluster's fsid. By default it is read from the hosts, or made for a new cluster.
        type: str
      ceph_admin_host:
        description: The inventory host on which cluster commands run. By default it is that of the first mon.
        type: str
      budgets_state:
        description: Whether the budgets exist.
        type: str
        choices: [present, absent]
        default: present
      budgets_record:
        description: A text that is stored with them. Later runs compare it to notice changes.
        type: str
        default: ""
      budgets_level:
        description: The level of the CRUSH map at which pools can lose one bucket, such as C(host).
        type: str
        default: host
      budgets_draining:
        description: The bucket of that level that is drained.
        type: str
        default: ""
      budgets_domains:
        description: The other buckets of that level. None of their OSDs may be evicted meanwhile.
        type: list
        elements: str
        default: []
      budgets_noout:
        description: Whether the data of the drained bucket stays where it is.
        type: bool
        default: false
      budgets_released:
        description: Buckets whose data may be moved again.
        type: list
        elements: str
        default: []
      budgets_most:
        description: The number of OSDs that may be evicted together while no bucket is drained.
        type: int
        default: 1
      budgets_mons_away:
        description: The mons that are in maintenance. They may be evicted, and the others that much less.
        type: list
        elements: str
        default: []
