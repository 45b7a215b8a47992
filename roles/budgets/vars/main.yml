---
# The values for the PodDisruptionBudgets, which let Kubernetes drain one failure domain at a time.

# The CRUSH buckets that get the flag noout: the failure domain that is being drained, if any.
_budgets_noout_buckets: "{{ [budgets_draining] if budgets_noout and budgets_draining | length > 0 else [] }}"

# The description from which the role `daemon` writes the budgets.
# `record` is a hash of the desired configuration. It is stored, so that later runs can detect changes.
_budgets_service:
  name: budgets
  state: "{{ budgets_state }}"
  record: "{{ budgets_record }}"
  about:
    # The type of the failure domains, such as host.
    level: "{{ budgets_level }}"
    draining: "{{ budgets_draining }}"
    # The other failure domains. None of their OSDs may be evicted during the drain.
    domains: "{{ budgets_domains }}"
    noout: "{{ budgets_noout }}"
    # How many OSDs may be evicted together while no failure domain is drained.
    most: "{{ budgets_most }}"
    # The mons in maintenance. They may be evicted.
    mons_away: "{{ budgets_mons_away }}"
