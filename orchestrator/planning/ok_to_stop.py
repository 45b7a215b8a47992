"""Decides when a running OSD may stop. Usually all its placement groups must stay active.

That is checked during fact gathering, on a mon's host (`stoppable.py`), because the PG reports are
too large to return as facts. The answer is a batch of OSDs inside one failure domain. No OSD stops
before that answer arrives. The manifest can also require healthy placement groups.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from types import MappingProxyType
from typing import cast

from orchestrator.model.facts import Cluster, StopAnswer
from orchestrator.model.formats.raw import mapping_at
from orchestrator.model.names import OsdId
from orchestrator.model.spec import CephClusterSpec, patterns
from orchestrator.shared.gate_facts import STOPPED_PG_STATES, PgCount, PgMap

HEALTHY_PGS = (
    r"^(active\+clean|active\+clean\+scrubbing|active\+clean\+scrubbing\+deep"
    r"|active\+clean\+snaptrim|active\+clean\+snaptrim_wait)$"
)
"""The states of healthy placement groups, as in Rook. Scrubbing and snaptrim count as healthy."""

STATES_LACKING_REPLICAS = ("degraded", "undersized", "stale", "down", "incomplete")
"""A placement group in one of these states has too few copies.

The states for creating or moving a placement group are left out. No copy is missing then, so a
node drain can continue.
"""

MAX_STATES_IN_MESSAGE = 5

ASKED_AT_ONCE = 500
"""About this many waiting OSDs are sent to the hosts for one ok-to-stop check."""

MIN_OSDS_FOR_OK_TO_STOP = 3
"""The minimum number of OSDs for which `ceph osd ok-to-stop` is checked.

With fewer OSDs the check almost always fails, so it is skipped, as in Rook.
"""


def pgmap(cluster: Cluster | None) -> PgMap:
    """Return what Ceph's status says about placement groups.

    The result is empty if that is unknown.
    """
    return cast("PgMap", mapping_at(cluster.status, "pgmap")) if cluster else {}


def is_whole(cluster: Cluster) -> bool:
    """Return whether all placement groups have all their copies.

    This is also true if Ceph does not list any placement groups.
    """
    return have_all_copies(pgmap(cluster))


def have_all_copies(pgmap: PgMap) -> bool:
    return not any(
        word in name for name, _ in _pgs_by_state(pgmap) for word in STATES_LACKING_REPLICAS
    )


def count_stopped_pgs(pgmap: PgMap) -> int:
    stopped = set(STOPPED_PG_STATES)
    return sum(count for name, count in _pgs_by_state(pgmap) if stopped & set(name.split("+")))


def are_pgs_healthy(pgmap: PgMap, pattern: str = "") -> bool:
    """Return whether the state of every placement group matches `pattern`.

    If `pattern` is empty, Rook's default is used.
    """
    states = _pgs_by_state(pgmap)
    healthy = sum(count for name, count in states if patterns.search(pattern or HEALTHY_PGS, name))
    return healthy == _total(pgmap)


def _total(pgmap: PgMap) -> int | None:
    total: int | None = pgmap.get("num_pgs")
    return total if isinstance(total, int) else None


def _pgs_by_state(pgmap: PgMap) -> list[tuple[str, int]]:
    """Return each state with its number of placement groups. An unreadable number counts as 0."""
    states: list[PgCount] | None = pgmap.get("pgs_by_state")
    listed = states if isinstance(states, list) else []
    return [_state(entry) for entry in listed if isinstance(entry, Mapping)]


def _state(entry: PgCount) -> tuple[str, int]:
    name: str = entry.get("state_name", "")
    count: int | None = entry.get("count")
    return str(name), count if isinstance(count, int) else 0


def pg_wait_message(spec: CephClusterSpec, pgmap: PgMap) -> str:
    """Return the reason why OSD restarts must wait for healthy placement groups.

    Return "" if the restarts can go ahead. As in Rook, this check runs only if the manifest
    sets `upgradeOSDRequiresHealthyPGs`. By default it is enough that they stay active.
    """
    if spec.skip_upgrade_checks or not spec.upgrade_osd_requires_healthy_pgs:
        return ""
    if are_pgs_healthy(pgmap, spec.disruption_management.pg_healthy_regex):
        return ""
    return f"placement groups are not clean ({describe_states(pgmap)})"


def describe_states(pgmap: PgMap) -> str:
    if _total(pgmap) is None:
        return "Ceph did not tell their states"
    states = _pgs_by_state(pgmap)
    listed = ", ".join(f"{count} {name}" for name, count in states[:MAX_STATES_IN_MESSAGE] if name)
    return f"{listed or 'no state known'}, of {pgmap['num_pgs']}"


@dataclass(frozen=True, slots=True, kw_only=True)
class RestartPolicy:
    """The rules for restarts of OSDs.

    - `force_after_seconds`: after this many seconds of refusals, one OSD restarts anyway; None
      means never
    - `max_parallel`: the maximum number of OSDs that restart in parallel
    """

    checks_ok_to_stop: bool = True
    force_after_seconds: float | None = None
    max_parallel: int = 1


def restart_policy(spec: CephClusterSpec, osd_count: int | None) -> RestartPolicy:
    """Read the rules for OSD restarts from the manifest.

    `osd_count` is the number of OSDs in the cluster, or None if it is unknown.
    """
    has_too_few_osds = osd_count is not None and osd_count < MIN_OSDS_FOR_OK_TO_STOP
    continues_anyway = spec.continue_upgrade_after_checks_even_if_not_healthy
    timeout_seconds = 60.0 * spec.wait_timeout_for_healthy_osd_in_minutes
    return RestartPolicy(
        checks_ok_to_stop=not (spec.skip_upgrade_checks or has_too_few_osds),
        force_after_seconds=timeout_seconds if continues_anyway else None,
        max_parallel=spec.storage.osd_max_updates_in_parallel,
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class Batch:
    """The OSDs that restart now.

    - `passed_ok_to_stop`: whether these OSDs passed the check: their placement groups have enough
      other copies, and `ceph osd ok-to-stop` agrees. False if it was skipped, or a restart is
      forced.
    - `needs_ok_to_stop`: whether that check must still run before any OSD is chosen
    - `refusals`: the reason for each OSD that failed the check
    - `check_error`: the error that ended the check early, such as a timeout
    """

    osds: tuple[OsdId, ...] = ()
    passed_ok_to_stop: bool = False
    needs_ok_to_stop: bool = False
    refusals: Mapping[OsdId, str] = field(default_factory=lambda: MappingProxyType({}))
    check_error: str = ""


EMPTY_BATCH = Batch()


def next_batch(
    waiting: Sequence[OsdId],
    answers: Sequence[StopAnswer] | None,
    policy: RestartPolicy,
    refused_seconds: float = 0.0,
) -> Batch:
    """Choose the OSDs to restart now: the first group of waiting OSDs that passed `ok-to-stop`.

    OSDs that failed the check are skipped. If all OSDs failed, the batch is empty. The
    manifest can set a time limit for this wait. After that limit, one OSD restarts anyway.
    A check that Ceph did not answer is not counted as failed, so it never forces a restart.
    """
    if not waiting or not policy.checks_ok_to_stop:
        return Batch(osds=tuple(waiting[:1]))
    relevant = [answer for answer in answers or () if answer.osd in waiting]
    if not relevant:
        return Batch(needs_ok_to_stop=True)
    refused = {
        answer.osd: answer.reason for answer in relevant if answer.answered and not answer.ok
    }
    allowed = next((answer for answer in relevant if answer.ok), None)
    if allowed:
        osds = _restart_group(allowed, waiting, policy.max_parallel)
        return Batch(osds=osds, passed_ok_to_stop=True, refusals=refused)
    if errors := [answer.reason for answer in relevant if not answer.answered]:
        return Batch(refusals=refused, check_error=errors[0])
    has_timed_out = (
        policy.force_after_seconds is not None and refused_seconds >= policy.force_after_seconds
    )
    forced = (relevant[0].osd,) if has_timed_out else ()
    return Batch(osds=forced, refusals=refused)


def proposed_batch(
    osds: Sequence[OsdId], spec: CephClusterSpec, cluster: Cluster
) -> tuple[OsdId, ...]:
    """Choose which of these running OSDs of one host restart next, on request or for a new key.

    If Ceph has not allowed any yet, return as many as may restart in parallel. gate.py then delays
    their step until Ceph has checked them. No time limit forces these restarts.
    """
    policy = replace(restart_policy(spec, len(cluster.osds)), force_after_seconds=None)
    allowed = next_batch(osds, cluster.ok_to_stop, policy).osds
    return allowed or tuple(osds[: max(1, policy.max_parallel)])


def _restart_group(
    allowed: StopAnswer, waiting: Sequence[OsdId], max_parallel: int
) -> tuple[OsdId, ...]:
    others = (osd for osd in waiting if osd in allowed.osds and osd != allowed.osd)
    return (allowed.osd, *others)[: max(1, max_parallel)]


def sort_for_ok_to_stop(
    waiting: Sequence[OsdId], answers: Sequence[StopAnswer] | None, last_order: Sequence[OsdId] = ()
) -> list[OsdId]:
    """Sort the waiting OSDs for the next check.

    OSDs that failed the last check go to the end of the queue. So each OSD is checked eventually,
    even if one fact gathering has time for only some of them.
    """
    refused = {answer.osd for answer in answers or () if answer.answered and not answer.ok}
    position_by_osd = {osd: place for place, osd in enumerate(last_order)}
    return sorted(
        waiting, key=lambda osd: (osd in refused, position_by_osd.get(osd, len(position_by_osd)))
    )
