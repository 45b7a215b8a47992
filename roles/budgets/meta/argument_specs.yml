---
argument_specs:
  main:
    short_description: Limit in Kubernetes how many OSDs may be evicted
    description:
      - Writes PodDisruptionBudgets, which limit how many OSDs may be evicted. Usually one budget covers all OSDs. While
        a failure domain is drained, each other domain has a budget that allows no eviction, and Ceph's flag C(noout)
        prevents rebalancing of the drained domain's data. The orchestrator chooses between the two layouts from Ceph's
        state, if C(disruptionManagement.managePodBudgets) is set. Mons in maintenance are excluded from the mons'
        budget, which then allows fewer evictions. On bare hosts this role does nothing.
    options:
      ceph_fsid:
        description: The cluster's fsid. By default it is read from the hosts, or generated for a new cluster.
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
        description: A hash of the desired configuration. It is stored with the objects, so that later runs can detect
          changes.
        type: str
        default: ""
      budgets_level:
        description: The failure domain, which is the type of CRUSH bucket of which pools can lose one, such as C(host).
        type: str
        default: host
      budgets_draining:
        description: The failure domain that is being drained, as the name of its CRUSH bucket.
        type: str
        default: ""
      budgets_domains:
        description: The other failure domains. None of their OSDs may be evicted during the drain.
        type: list
        elements: str
        default: []
      budgets_noout:
        description: Whether to set the flag C(noout) on the drained failure domain.
        type: bool
        default: false
      budgets_released:
        description: CRUSH buckets on which the flag C(noout) is unset.
        type: list
        elements: str
        default: []
      budgets_most:
        description: The number of OSDs that may be evicted together while no failure domain is drained.
        type: int
        default: 1
      budgets_mons_away:
        description: The mons that are in maintenance. They may be evicted, and each lowers the budget of the other mons
          by one.
        type: list
        elements: str
        default: []
