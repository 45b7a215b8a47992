"""Decides which disks of a host become OSDs, and gives the reason for each other disk.

Every device gets exactly one verdict. This module has the rules that compare several devices of a
host: two paths to one disk, metadata devices, and the limit for a host.
"""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace

from orchestrator.model.disks.decisions import Decision, State
from orchestrator.model.facts import Device as Disk
from orchestrator.model.facts import Host
from orchestrator.model.names import Fsid
from orchestrator.planning.disks import metadata, metadata_spread
from orchestrator.planning.disks.osd_settings import Narrowing
from orchestrator.planning.disks.refusals import Finding, Tree
from orchestrator.planning.disks.selectors import Selector
from orchestrator.planning.disks.verdicts import DeviceJudge


def decide(
    host: Host,
    selector: Selector | None,
    fsid: Fsid | None,
    cloned: Collection[str] = (),
    exclusion_reason: str = "",
) -> tuple[Decision, ...]:
    """Decide for each device of `host` whether it becomes an OSD.

    - `selector`: the manifest's choice of devices; None if the host gets no new OSDs
    - `exclusion_reason`: why the host gets no new OSDs
    - `cloned`: the uuids of OSDs that were found on more than one device
    """
    judge = replace(_build_judge(host, selector, fsid, cloned), unasked=exclusion_reason)
    verdicts = [judge.verdict(disk) for disk in host.devices]
    if selector is None or not any(one.state is State.SELECTED for one in verdicts):
        return tuple(verdicts)
    verdicts = list(_apply_host_limit(selector.narrowing, _without_second_paths(verdicts)))
    return tuple(_with_metadata(judge, selector, verdicts))


def _build_judge(
    host: Host, selector: Selector | None, fsid: Fsid | None, duplicate_uuids: Collection[str]
) -> DeviceJudge:
    tree = Tree(host=host)
    found = ((disk.name, selector.request(disk)) for disk in host.devices) if selector else ()
    return DeviceJudge(
        tree=tree,
        selector=selector,
        requests={name: request for name, request in found if request},
        metadata=metadata.resolve(selector.metadata_names, tree) if selector else metadata.NONE,
        fsid=fsid,
        cloned=duplicate_uuids,
    )


def mark_skipped(decision: Decision, finding: Finding) -> Decision:
    code, reason = finding
    return replace(decision, state=State.SKIPPED, code=code, reason=reason, wanted=None)


def _without_second_paths(verdicts: Sequence[Decision]) -> list[Decision]:
    """Make sure that a multipath disk is selected only once, not once for each path."""
    first: dict[tuple[str, int], str] = {}
    for one in verdicts:
        if one.state is not State.SKIPPED and _is_whole_disk_with_wwn(one.disk):
            first.setdefault((one.disk.wwn, one.disk.size), one.disk.name)
    return [
        _skip_if_second_path(one, first.get((one.disk.wwn, one.disk.size), "")) for one in verdicts
    ]


def _is_whole_disk_with_wwn(disk: Disk) -> bool:
    return bool(disk.wwn) and disk.type == "disk"


def _skip_if_second_path(decision: Decision, first: str) -> Decision:
    again = _is_whole_disk_with_wwn(decision.disk) and first not in {"", decision.disk.name}
    if decision.state is not State.SELECTED or not again:
        return decision
    return mark_skipped(
        decision, ("AnotherPath", f"leads to the same disk as {first}; set up multipath for it")
    )


def _with_metadata(
    judge: DeviceJudge, selector: Selector, verdicts: Sequence[Decision]
) -> list[Decision]:
    tree, selected = judge.tree, (x.disk.name for x in verdicts if x.state is State.SELECTED)
    asked = {name: judge.requests[name].settings for name in selected}
    verdicts, settings = metadata_spread.spread(selector.filters, tree, judge.fsid, verdicts, asked)
    devices = metadata.resolve(
        {x for one in settings.values() for x in one.other_devices.values()}, tree
    )
    chosen = [(one, settings[one.disk.name]) for one in verdicts if one.disk.name in settings]
    checked = metadata.check_metadata_devices(devices, tree, judge.fsid, chosen)
    settled = {one.disk.name: one for one in checked}
    return [settled.get(one.disk.name, one) for one in verdicts]


def _apply_host_limit(narrowing: Narrowing, verdicts: Sequence[Decision]) -> Iterator[Decision]:
    """Skip selected devices that exceed the manifest's per-host limit.

    Disks that already have OSDs count towards the limit. The other devices are sorted by path, and
    the first ones are kept.
    """
    present = {
        one.osds
        for one in verdicts
        if one.osds and one.asked_by and not narrowing.mismatch(one.disk)
    }
    fresh = [one for one in verdicts if one.state is State.SELECTED and not one.osds]
    names = [one.disk.name for one in sorted(fresh, key=lambda one: one.disk.stable_path)]
    beyond = set(names[max(0, narrowing.limit - len(present)) :]) if narrowing.limit else set()
    for one in verdicts:
        if one.disk.name in beyond:
            yield mark_skipped(
                one, ("LimitReached", f"limit {narrowing.limit} of a host is reached")
            )
        else:
            yield one
