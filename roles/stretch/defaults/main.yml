---
# The CRUSH rule that all pools get.
stretch_rule: default_stretch_cluster_rule
stretch_root: default
stretch_sub_failure_domain: host
