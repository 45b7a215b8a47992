"""Starts stopped OSDs before mons are added or removed.

A host that comes back with another address needs a new mon, which takes minutes. Its OSDs need only
the quorum that exists, and their data lacks a copy for as long as they wait.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from orchestrator.model.facts import DaemonType
from orchestrator.model.names import HostName
from orchestrator.model.phases import Phase
from orchestrator.model.plan import Action, Change, OsdStep, PlacedMon
from orchestrator.planning.context import Context


def is_osd_start(change: Change) -> bool:
    return change.action is Action.START and change.subject.noun is DaemonType.OSD


def with_starts_first(
    steps: Sequence[OsdStep], context: Context, present_mons: tuple[PlacedMon, ...]
) -> tuple[OsdStep, ...]:
    """Return the OSD steps, with the starts in an early step if the monmap is going to change."""
    facts = context.view
    # Kubernetes starts a stopped pod by itself.
    if facts.cluster is None or facts.platform.places_daemons:
        return tuple(steps)
    planned_mons = context.mons
    if {mon.name for mon in present_mons} == {mon.name for mon in planned_mons}:
        return tuple(steps)
    return tuple(part for step in steps for part in _split(step, present_mons))


def _split(step: OsdStep, present_mons: tuple[PlacedMon, ...]) -> Iterator[OsdStep]:
    """Yield a step for the hosts that only start OSDs, and then a step for the other hosts."""
    hosts_with_other_work = {change.host for change in step.changes if not is_osd_start(change)}
    hosts_only_starting = {change.host for change in step.changes} - hosts_with_other_work
    if hosts_only_starting:
        # The step writes ceph.conf, which must not name mons that do not exist yet.
        yield replace(
            _on_hosts(step, hosts_only_starting), phase=Phase.OSD_STARTS, mons=present_mons
        )
    if hosts_with_other_work:
        yield _on_hosts(step, hosts_with_other_work)


def _on_hosts(step: OsdStep, names: set[HostName | None]) -> OsdStep:
    return replace(
        step,
        changes=tuple(change for change in step.changes if change.host in names),
        hosts=tuple(host for host in step.hosts if host.host in names),
    )
