"""Reports how far Ceph is with moving data off the OSDs that are being decommissioned."""

from collections.abc import Mapping
from typing import Any

from orchestrator.model.disks import pace
from orchestrator.model.facts import Cluster
from orchestrator.planning import ok_to_stop
from orchestrator.shared import wording

UNAVAILABLE_PG_STATES = ("down", "incomplete", "peered", "stale", "unfound")
"""Placement group (PG) states which mean that the PG is waiting for a `down` OSD."""


def is_data_unavailable(cluster: Cluster) -> bool:
    states = ok_to_stop.pgmap(cluster).get("pgs_by_state") or ()
    names = (state.get("state_name", "") for state in states)  # such as "stale+active+clean"
    return any(part in name for name in names for part in UNAVAILABLE_PG_STATES)


def estimate(cluster: Cluster) -> str:
    """Return a text with the number of objects that the cluster must move, and the time left.

    The result is empty if no object must move.
    """
    pgmap = ok_to_stop.pgmap(cluster)
    objects_to_move = int(_number(pgmap, "misplaced_objects") + _number(pgmap, "degraded_objects"))
    speed = _number(pgmap, "recovering_objects_per_sec")
    if not objects_to_move:
        return ""
    time = (
        f"about {wording.format_duration(objects_to_move / speed)} left"
        if speed
        else "none moves at the moment"
    )
    flags = "".join(f"; {flag} is set" for flag in pace.blocking_flags(cluster))
    return f"{wording.pluralize(objects_to_move, 'object')} to move, {time}{flags}"


def _number(section: Mapping[str, Any], name: str) -> float:
    value = section.get(name)
    return float(value) if isinstance(value, int | float) else 0.0
