"""Counts the placement groups (PGs) of the OSDs as Ceph does for its limits."""

from collections.abc import Mapping

from orchestrator.model.derived import derived
from orchestrator.model.facts import Cluster
from orchestrator.model.formats.numbers import is_whole
from orchestrator.planning.upgrades import known_versions, releases

LEAST_OSDS = 3
"""The minimum number of OSDs that Ceph assumes when it checks `mon_max_pg_per_osd`."""
AUTOSCALER_THRESHOLD = 3
"""Ceph's autoscaler changes a `pg_num` only by more than this factor."""


@derived
def usual_limit(cluster: Cluster) -> int:
    """Return the default of `mon_max_pg_per_osd` in the Ceph version of the oldest mon."""
    oldest = min(releases.count_daemons_by_version(cluster, "mon"), default=None)
    # `MORE_PGS` has the Ceph versions with the higher default.
    is_raised = oldest in known_versions.MORE_PGS
    return known_versions.RAISED_PG_LIMIT if is_raised else known_versions.PG_LIMIT


@derived
def osds_and_replicas(cluster: Cluster) -> tuple[int, int]:
    """Return the number of OSDs that are in (at least 3), and of PG replicas in all pools."""
    osds = max(LEAST_OSDS, sum(osd.in_ for osd in cluster.osds))
    return osds, sum(pool.pg_num * pool.size for pool in cluster.pools or ())


@derived
def mon_options(cluster: Cluster) -> Mapping[str, str]:
    """Return the options of the mons' config database that apply to all mons."""
    global_options = {
        entry.name: entry.value for entry in cluster.config if entry.section == "global"
    }
    overrides = {entry.name: entry.value for entry in cluster.config if entry.section == "mon"}
    return global_options | overrides


def why_too_many(cluster: Cluster, cause: str, added: int, planned: int = 0) -> str:
    """Return why Ceph would refuse `added` more PG replicas, or "" if it would not.

    `cause` names them in the message, as in "pool images". `planned` counts the replicas
    that the same plan adds earlier.
    """
    osds, replicas = osds_and_replicas(cluster)
    per_osd = (replicas + planned + added) // osds
    option = mon_options(cluster).get("mon_max_pg_per_osd", "")
    limit = int(option) if is_whole(option) else (cluster.pg_limit or usual_limit(cluster))
    if not added or per_osd <= limit:
        return ""
    return (
        f"with {cause} each OSD would have {per_osd} placement groups, and "
        f"Ceph refuses more than {limit}. Lower pg_num, add disks, or delete unused pools"
    )
