"""Checks that other OSDs can take the data of retiring OSDs, and estimates the time."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Any

from orchestrator.model import wording
from orchestrator.model.facts import Cluster, CrushRule, Osd
from orchestrator.model.names import OsdId
from orchestrator.planning.osds import stop_consent

BACKFILL_FULL = 0.9
"""Ceph's default backfillfull ratio. An OSD above this ratio accepts no data from other OSDs."""

UNAVAILABLE = ("down", "incomplete", "peered", "stale", "unfound")
"""Placement group (PG) states which mean that the PG is waiting for a `down` OSD."""

MINUTE, HOUR = 60, 3600


def obstacle(cluster: Cluster, leaving: Collection[OsdId]) -> str:
    """Check whether the data of the OSDs in `leaving` fits on the remaining OSDs.

    Return a message that describes the problem, or "" if no problem is found.
    """
    staying = [
        osd
        for osd in cluster.osds
        if osd.in_ and osd.id not in leaving and cluster.crush_weights.get(osd.id) != 0
    ]
    gone = [osd for osd in cluster.osds if osd.id in leaving]
    return next(_lacking_domains(cluster, staying, gone), "") or _lacking_space(cluster, staying)


def _lacking_domains(cluster: Cluster, staying: list[Osd], gone: list[Osd]) -> Iterator[str]:
    rules = {one.name: one for one in cluster.crush_rules if one.failure_domain and not one.steps}
    for pool in cluster.pools or ():
        rule = rules.get(pool.rule)
        if rule and _domains(cluster, rule, gone):
            left = len(_domains(cluster, rule, staying))
            if left < pool.size:
                yield (
                    f"pool {pool.name} needs {pool.size} failure domains of the type "
                    f"{rule.failure_domain}, and the other OSDs are in {left}"
                )


def _domains(cluster: Cluster, rule: CrushRule, osds: Sequence[Osd]) -> set[str]:
    """Return the failure domains, such as hosts, that contain the given OSDs.

    The CRUSH rule sets the type of failure domain. An OSD counts only if it is under the
    rule's root and matches the rule's device class.
    """
    places = (
        {**cluster.crush_hosts.get(osd.host, {}), "host": osd.host, "osd": f"osd.{osd.id}"}
        for osd in osds
        if rule.device_class in {"", osd.device_class}
    )
    return {one.get(rule.failure_domain, "") for one in places if rule.root in one.values()} - {""}


def _lacking_space(cluster: Cluster, staying: Sequence[Osd]) -> str:
    """Return a message if the remaining OSDs would become too full for backfill, else "".

    Their capacity is an estimate. If they have 80% of the CRUSH weight of all `in` OSDs, we
    assume that they have 80% of the total capacity in `ceph df`.
    """
    before = sum(cluster.crush_weights.get(osd.id, 0.0) for osd in cluster.osds if osd.in_)
    after = sum(cluster.crush_weights.get(osd.id, 0.0) for osd in staying)
    room = _number(cluster.df, "total_bytes") * after / before if before else 0.0
    full = _number(cluster.df, "total_used_raw_bytes") / room if room else 0.0
    limit = cluster.full_ratios.get("backfillfull", BACKFILL_FULL)
    if full < limit:
        return ""
    return f"the other OSDs would be {full:.0%} full, and Ceph stops moving data at {limit:.0%}"


def is_data_unavailable(cluster: Cluster) -> bool:
    states = stop_consent.pgmap(cluster).get("pgs_by_state") or ()
    return any(word in one.get("state_name", "") for one in states for word in UNAVAILABLE)


def estimate(cluster: Cluster) -> str:
    """Return a text with the number of objects that the cluster must move, and the time left.

    The result is empty if no object must move.
    """
    pgmap = stop_consent.pgmap(cluster)
    left = int(_number(pgmap, "misplaced_objects") + _number(pgmap, "degraded_objects"))
    speed = _number(pgmap, "recovering_objects_per_sec")
    if not left:
        return ""
    time = f"about {_duration(left / speed)} left" if speed else "none moves at the moment"
    return f"{wording.pluralize(left, 'object')} to move, {time}"


def _duration(seconds: float) -> str:
    if seconds < 2 * MINUTE:
        return f"{max(seconds, 1):.0f} s"
    return f"{seconds / MINUTE:.0f} min" if seconds < 2 * HOUR else f"{seconds / HOUR:.0f} h"


def _number(section: Mapping[str, Any], name: str) -> float:
    value = section.get(name)
    return float(value) if isinstance(value, int | float) else 0.0
