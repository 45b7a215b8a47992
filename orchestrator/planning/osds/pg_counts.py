"""Counts the placement groups (PGs) of the OSDs as Ceph does for its limits."""

from orchestrator.model.facts import Cluster
from orchestrator.planning.upgrades import known_versions, releases

LEAST_OSDS = 3
"""The minimum number of OSDs that Ceph assumes when it checks `mon_max_pg_per_osd`."""
AUTOSCALER_THRESHOLD = 3
"""Ceph's autoscaler changes a `pg_num` only by more than this factor."""


def usual_limit(cluster: Cluster) -> int:
    """Return the default of `mon_max_pg_per_osd` in the Ceph version of the oldest mon."""
    oldest = min(releases.count_daemons_by_version(cluster, "mon"), default=None)
    is_raised = oldest in known_versions.MORE_PGS
    return known_versions.RAISED_PG_LIMIT if is_raised else known_versions.PG_LIMIT


def osds_and_replicas(cluster: Cluster) -> tuple[int, int]:
    """Return the number of OSDs that are in (at least 3), and of PG replicas in all pools."""
    osds = max(LEAST_OSDS, sum(osd.in_ for osd in cluster.osds))
    return osds, sum(pool.pg_num * pool.size for pool in cluster.pools or ())
