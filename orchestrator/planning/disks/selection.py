"""Decides which disks of a host become OSDs, and gives the reason for each other disk.

Every device gets exactly one decision. This module has the rules that compare several devices of a
host: two paths to one disk, metadata devices, and the limit for a host.

A `DeviceEvaluator` decides about one device on its own (`verdict`). Its `tree` has the host's block
devices, and its `requests` has what the manifest asks of each device, by name.
"""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace

from orchestrator.model.disks.decisions import Decision, State
from orchestrator.model.facts import Device as Disk
from orchestrator.model.facts import Host
from orchestrator.model.names import Fsid
from orchestrator.planning.disks import metadata, metadata_spread
from orchestrator.planning.disks.device_decisions import DeviceEvaluator
from orchestrator.planning.disks.osd_settings import DeviceFilters
from orchestrator.planning.disks.selectors import Selector
from orchestrator.planning.disks.unusable_devices import Finding, Tree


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
    evaluator = replace(
        _build_evaluator(host, selector, fsid, cloned), exclusion_text=exclusion_reason
    )
    decisions = [evaluator.verdict(disk) for disk in host.devices]
    if selector is None or not any(decision.state is State.SELECTED for decision in decisions):
        return tuple(decisions)
    decisions = list(_apply_host_limit(selector.data_filters, _without_second_paths(decisions)))
    return tuple(_with_metadata(evaluator, selector, decisions))


def _build_evaluator(
    host: Host, selector: Selector | None, fsid: Fsid | None, duplicate_uuids: Collection[str]
) -> DeviceEvaluator:
    tree = Tree(host=host)
    requests = ((disk.name, selector.request(disk)) for disk in host.devices) if selector else ()
    return DeviceEvaluator(
        tree=tree,
        selector=selector,
        requests={name: request for name, request in requests if request},
        metadata=metadata.resolve(selector.metadata_names, tree) if selector else metadata.NONE,
        fsid=fsid,
        duplicate_uuids=duplicate_uuids,
    )


def mark_skipped(decision: Decision, finding: Finding) -> Decision:
    code, reason = finding
    return replace(decision, state=State.SKIPPED, code=code, reason=reason, wanted=None)


def _without_second_paths(decisions: Sequence[Decision]) -> list[Decision]:
    """Make sure that a multipath disk is selected only once, not once for each path."""
    first_name_by_wwn: dict[tuple[str, int], str] = {}
    for decision in decisions:
        if decision.state is not State.SKIPPED and _is_whole_disk_with_wwn(decision.disk):
            first_name_by_wwn.setdefault(
                (decision.disk.wwn, decision.disk.size), decision.disk.name
            )
    return [
        _skip_if_second_path(
            decision, first_name_by_wwn.get((decision.disk.wwn, decision.disk.size), "")
        )
        for decision in decisions
    ]


def _is_whole_disk_with_wwn(disk: Disk) -> bool:
    return bool(disk.wwn) and disk.type == "disk"


def _skip_if_second_path(decision: Decision, first_name: str) -> Decision:
    """Skip the device if `first_name`, the first path to the same disk, is another device."""
    is_other_device = bool(first_name) and first_name != decision.disk.name
    is_second_path = _is_whole_disk_with_wwn(decision.disk) and is_other_device
    if decision.state is not State.SELECTED or not is_second_path:
        return decision
    return mark_skipped(
        decision,
        ("AnotherPath", f"leads to the same disk as {first_name}; set up multipath for it"),
    )


def _with_metadata(
    evaluator: DeviceEvaluator, selector: Selector, decisions: Sequence[Decision]
) -> list[Decision]:
    """Return the decisions after the DB and WAL devices of the selected disks are chosen.

    A disk is skipped if its DB or WAL device is missing or unusable.

    `metadata_spread.spread` assigns the DB and WAL devices that the manifest selects by filters.
    Afterwards `other_devices` has the names of each disk's DB and WAL devices, which are then
    looked up on the host and checked.
    """
    tree = evaluator.tree
    selected = (decision.disk.name for decision in decisions if decision.state is State.SELECTED)
    requested_settings = {name: evaluator.requests[name].settings for name in selected}
    decisions, settings = metadata_spread.spread(
        selector.filters, tree, evaluator.fsid, decisions, requested_settings
    )
    device_names = {
        name for osd_settings in settings.values() for name in osd_settings.other_devices.values()
    }
    devices = metadata.resolve(device_names, tree)
    drafts = [
        (decision, settings[decision.disk.name])
        for decision in decisions
        if decision.disk.name in settings
    ]
    checked = metadata.check_metadata_devices(devices, tree, evaluator.fsid, drafts)
    checked_by_name = {decision.disk.name: decision for decision in checked}
    return [checked_by_name.get(decision.disk.name, decision) for decision in decisions]


def _apply_host_limit(filters: DeviceFilters, decisions: Sequence[Decision]) -> Iterator[Decision]:
    """Skip selected devices that exceed the manifest's per-host limit.

    Disks that already have OSDs count towards the limit, if the manifest selects them and they pass
    the filters. The new devices are sorted by path, and the first ones are kept. A limit of 0 means
    no limit.
    """
    existing_osd_groups = {
        decision.osds
        for decision in decisions
        if decision.osds and decision.selected_by and not filters.mismatch(decision.disk)
    }
    new_disks = [
        decision for decision in decisions if decision.state is State.SELECTED and not decision.osds
    ]
    names = [
        decision.disk.name
        for decision in sorted(new_disks, key=lambda decision: decision.disk.stable_path)
    ]
    free_slots = max(0, filters.limit - len(existing_osd_groups))
    over_limit = set(names[free_slots:]) if filters.limit else set()
    for decision in decisions:
        if decision.disk.name in over_limit:
            yield mark_skipped(
                decision, ("LimitReached", f"limit {filters.limit} of a host is reached")
            )
        else:
            yield decision
