---
# Seconds until a host that gives no facts counts as unreachable. 0 means no limit.
facts_timeout: 120

# Hosts whose last look has hung, and the seconds that they get in place of `facts_timeout`.
facts_late_hosts: []
facts_late_timeout: 15

# Seconds that reading one device may take. A slower one is reported with an error.
facts_device_timeout: 5.0

# Seconds for connecting to the cluster. All questions together get the same time again.
facts_cluster_timeout: 10.0

# OSDs that need a restart, and how many may restart together. Ceph is asked which of them may be stopped.
facts_restarting_osds: []
facts_restarting_at_once: 20

# With `names` and `release`, the repositories are asked for the versions of these packages.
facts_package_query: {}

# Whether to list OSDs that are larger than their CRUSH weight says.
facts_grown_osds: false

# Whether to describe the cluster also on the host of a mon that follows the leader. This helps if the leader's host
# does not answer.
facts_speaks: false

# Whether to read all that is otherwise read in turns.
facts_thorough: false

# A question about the places of data. The module ceph_host_info describes it.
facts_question: {}
