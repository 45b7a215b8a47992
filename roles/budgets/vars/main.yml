---
# The CRUSH buckets that get the flag noout: the failure domain that is being drained, if any.
_budgets_noout_buckets: "{{ [budgets_draining] if budgets_noout and budgets_draining | length > 0 else [] }}"

_budgets_service:
  name: budgets
  state: "{{ budgets_state }}"
  record: "{{ budgets_record }}"
  about:
    level: "{{ budgets_level }}"
    draining: "{{ budgets_draining }}"
    domains: "{{ budgets_domains }}"
    noout: "{{ budgets_noout }}"
    most: "{{ budgets_most }}"
    mons_away: "{{ budgets_mons_away }}"
