---
# Made from meta/argument_specs.yml by `make reference`.

# Seconds until a host that gives no facts counts as unreachable. 0 means no limit.
facts_timeout: 120

# Hosts whose last look has hung.
facts_late_hosts: []

# Seconds that the hosts in `facts_late_hosts` get in place of `facts_timeout`.
facts_late_timeout: 15

# Seconds that reading one device may take.
facts_device_timeout: 5.0

# Seconds for connecting to the cluster. All questions together get the same time again.
facts_cluster_timeout: 10.0

# OSDs that need a restart. Ceph is asked which of them may be stopped.
facts_restarting_osds: []

# The highest number of OSDs that may be restarted together.
facts_restarting_at_once: 20

# Whether to list OSDs that are larger than their CRUSH weight says.
facts_grown_osds: false

# With `names` and `release`, the repositories are asked for the versions of these packages.
facts_package_query: {}

# Whether to describe the cluster also on the host of a mon that follows the leader.
facts_speaks: false

# Whether to read all that is otherwise read in turns.
facts_thorough: false

# A question about the places of data. The module ceph_host_info describes it.
facts_question: {}
