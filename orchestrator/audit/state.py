"""Reads the cluster's present state for the checks: health checks, PG states, and down OSDs."""

import re
from collections import Counter
from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple

from orchestrator.model.disks import rule_places
from orchestrator.model.facts import Cluster, Pool
from orchestrator.model.formats.numbers import is_whole
from orchestrator.model.formats.raw import items_at, mapping_at, number_at, text_at
from orchestrator.model.names import OsdId
from orchestrator.planning.moves.what_if import LossEvaluator
from orchestrator.shared.wording import join_limited

MAX_NAMES = 3
_BLOCKED_FOR = re.compile(r"blocked (?:for|>) (\d{1,12})(?:\.\d+)? sec")
_MGR_POOLS = frozenset({".mgr", "device_health_metrics"})


class HealthCheck(NamedTuple):
    """One of Ceph's health checks that is raised now.

    `affected` is the number that its summary begins with, as in "40 daemons have crashed", or 0.
    `blocked_seconds` is the longest time for which its messages say that a request has waited.
    """

    code: str
    is_error: bool
    is_muted: bool
    message: str
    affected: int
    blocked_seconds: int

    def __str__(self) -> str:
        return f"{self.code}{' (muted)' if self.is_muted else ''}: {self.message}"


def health_checks(cluster: Cluster) -> dict[str, HealthCheck]:
    """Return the raised health checks by code, including the muted ones."""
    checks = mapping_at(cluster.status, "health", "checks")
    muted_codes = {mute.code for mute in cluster.mutes}
    return {
        code: HealthCheck(
            code=code,
            is_error=text_at(checks, code, "severity") == "HEALTH_ERR",
            is_muted=code in muted_codes or bool(mapping_at(checks, code).get("muted")),
            message=text_at(checks, code, "summary", "message") or "raised",
            affected=_leading_number(text_at(checks, code, "summary", "message")),
            blocked_seconds=_blocked_seconds(mapping_at(checks, code)),
        )
        for code in checks
    }


def _leading_number(summary: str) -> int:
    """Read the count from the summary's text, because Ceph 14 has no field for it."""
    first_word = summary.partition(" ")[0]
    return int(first_word) if is_whole(first_word) else 0


def _blocked_seconds(check: Mapping[str, Any]) -> int:
    entries = (mapping_at(check, "summary"), *items_at(check, "detail", dict))
    messages = "\n".join(text_at(entry, "message") for entry in entries)
    return max(map(int, _BLOCKED_FOR.findall(messages)), default=0)


def pgs_by_state(cluster: Cluster) -> Counter[frozenset[str]]:
    """Count the PGs by their set of states, such as `active` and `clean`."""
    counts: Counter[frozenset[str]] = Counter()
    for entry in items_at(mapping_at(cluster.status, "pgmap"), "pgs_by_state", dict):
        states = frozenset(text_at(entry, "state_name").split("+"))
        counts[states] += int(number_at(entry, "count") or 0)
    return Counter({states: count for states, count in counts.items() if count > 0})


def count_pgs(cluster: Cluster, *states: str) -> int:
    """Count the PGs that have any of these states."""
    return sum(
        count for pg_states, count in pgs_by_state(cluster).items() if pg_states & set(states)
    )


def down_osds(cluster: Cluster) -> list[OsdId]:
    """Return the OSDs that are down, and to which CRUSH still assigns data."""
    weighted = {osd.id for osd in rule_places.weighted_osds(cluster)}
    return [osd.id for osd in cluster.osds if osd.id in weighted and not osd.up]


def mons_out_of_quorum(cluster: Cluster) -> list[str]:
    return [f"mon.{mon.name}" for mon in cluster.mons if mon.name not in cluster.quorum_names]


def dead_osds(cluster: Cluster) -> list[OsdId]:
    """Return the OSDs that are down, and to which CRUSH no longer assigns data."""
    with_data = set(down_osds(cluster))
    return [osd.id for osd in cluster.osds if not osd.up and osd.id not in with_data]


def osds_of(pool: Pool, cluster: Cluster, evaluator: LossEvaluator) -> list[rule_places.Leaf]:
    """Return the OSDs that the pool's CRUSH rule can choose.

    `rules.alike` groups the pools that have the same rule and sizes. A group's `takes` are the
    blocks of its rule, from `take` to `emit`.
    """
    takes = next(group.takes for group in evaluator.rules.alike if pool in group.pools)
    return [osd for osd in rule_places.weighted_osds(cluster) if any(t.reaches(osd) for t in takes)]


def is_mgr_pool(name: str) -> bool:
    return name in _MGR_POOLS


def osd_names(osds: Iterable[int]) -> list[str]:
    return [f"osd.{osd}" for osd in osds]


def list_osds(osds: Iterable[int]) -> str:
    return join_limited(osd_names(osds), MAX_NAMES)
