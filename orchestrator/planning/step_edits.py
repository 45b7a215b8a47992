"""Lists the edits of steps, and removes the work for given edits from the steps.

An edit is a change to the OSD map or the CRUSH map that moves data, such as marking an OSD out.
A step, and each of its `changes`, lists its edits in the field `moves`.
"""

from collections.abc import Collection, Iterable
from dataclasses import replace

from orchestrator.model.disks.forecast import Edit
from orchestrator.model.facts import Cluster, DaemonType, Facts
from orchestrator.model.plan import Action, ConfigStep, DecommissionStep, OsdStep, Step
from orchestrator.model.subjects import Subject


def has_data(cluster: Cluster) -> bool:
    """Return whether any pool stores data, apart from the mgr's own pool."""
    return any(pool.stored and pool.name != ".mgr" for pool in cluster.pools or ())


def edits_of_steps(steps: Iterable[Step], facts: Facts) -> list[Edit]:
    """Return the edits of these steps. The result is empty if the cluster has no data to move."""
    if facts.cluster is None or not has_data(facts.cluster):
        return []
    return [edit for step in steps for edit in step.moves]


def without(steps: Iterable[Step], dropped: Collection[Edit]) -> tuple[Step, ...]:
    """Return the steps without the work for these edits. Steps that become empty are omitted."""
    remaining = []
    for step in steps:
        reduced = _step_without(step, dropped) if dropped else step
        if reduced is step or reduced.changes:
            remaining.append(reduced)
    return tuple(remaining)


def _step_without(step: Step, dropped: Collection[Edit]) -> Step:
    removed = [change for change in step.changes if any(edit in dropped for edit in change.moves)]
    if not removed:
        return step
    if isinstance(step, OsdStep):
        # The step then prepares no disk at all. Its other work, such as restarts, stays.
        changes = tuple(change for change in step.changes if change.action is not Action.PREPARE)
        hosts = tuple(replace(host, devices=()) for host in step.hosts)
        return replace(step, changes=changes, hosts=hosts)
    if isinstance(step, ConfigStep):
        osds = {edit["osd"] for change in removed for edit in change.moves}
        # A change's subject is a part of an OSD, such as its weight. `subject.of` is that OSD.
        names = {Subject(DaemonType.OSD, osd) for osd in osds}
        classes = step.device_classes.items()
        return replace(
            step,
            changes=tuple(change for change in step.changes if change.subject.of not in names),
            weights={osd: weight for osd, weight in step.weights.items() if osd not in osds},
            device_classes={osd: name for osd, name in classes if osd not in osds},
        )
    return step.without(removed) if isinstance(step, DecommissionStep) else step
