---
# Made from meta/argument_specs.yml by `make reference`.

# Seconds until a host that gives no facts counts as unreachable. 0 means no limit.
facts_timeout: 120

# Hosts on which the last fact gathering timed out.
facts_late_hosts: []

# The shorter timeout for the hosts in `facts_late_hosts`, in seconds. It replaces `facts_timeout`.
facts_late_timeout: 15

# Seconds that reading one device may take.
facts_device_timeout: 5.0

# Seconds for connecting to the cluster. The same limit applies again to all queries together.
facts_cluster_timeout: 10.0

# OSDs that need a restart. Ceph is asked which of them may be stopped.
facts_restarting_osds: []

# The highest number of OSDs that may be restarted together.
facts_restarting_at_once: 20

# Whether to list OSDs that are larger than their CRUSH weight says.
facts_grown_osds: false

# With `names` and `release`, the repositories are asked for the versions of these packages.
facts_package_query: {}

# Whether to describe the cluster even if this host's mon is a peon, not the leader.
facts_speaks: false

# Whether to read all objects. By default, each run reads only a sample of long lists, such as S3 users.
facts_thorough: false

# A what-if query about data placement, such as the loss of a host. See `question` of the module ceph_host_info.
facts_question: {}
