"""Finds why the data of an OSD that is being decommissioned cannot move to other OSDs.

Whether the other OSDs will have enough free space is checked in `planning.moves`.
"""

from collections.abc import Collection

from orchestrator.model.disks import rule_places
from orchestrator.model.facts import Cluster
from orchestrator.model.formats.raw import mapping_at
from orchestrator.model.names import OsdId


def too_few_domains_message(cluster: Cluster, leaving: Collection[OsdId]) -> str:
    """Return a message if a pool has too few failure domains without these OSDs, or "".

    Each `take` of a CRUSH rule selects some OSDs, and must place `copies` replicas among them.
    """
    rules = {rule.name: rule for rule in cluster.crush_rules}
    # `leaf` is an OSD with its CRUSH location.
    remaining_osds = [osd for osd in rule_places.weighted_osds(cluster) if osd.id not in leaving]
    leaving_osds = [rule_places.leaf(osd, cluster) for osd in cluster.osds if osd.id in leaving]
    for pool in cluster.pools or ():
        if pool.rule not in rules:
            continue
        for take in rule_places.takes(rules[pool.rule], pool.size):
            # Skip a `take` whose root or device class excludes all leaving OSDs.
            if not any(take.reaches(osd) for osd in leaving_osds):
                continue
            domain_count = take.places(remaining_osds)
            if domain_count < take.copies:
                # `levels` has a (count, bucket type) pair for each `choose` step of the rule.
                _, domain_type = take.levels[-1]
                return (
                    f"pool {pool.name} needs {take.copies} failure domains of the type "
                    f"{domain_type}, and its rule finds {domain_count} among the other OSDs"
                )
    return ""


def backfill_full_message(cluster: Cluster) -> str:
    """Return a message if Ceph has stopped backfilling because OSDs are too full, or ""."""
    checks = mapping_at(cluster.status, "health", "checks")
    is_stuck = "PG_BACKFILL_FULL" in checks and checks.keys() & {"OSD_BACKFILLFULL", "OSD_FULL"}
    return "other OSDs have passed the backfillfull ratio" if is_stuck else ""
