"""Refuses new disks that several hosts can reach, so that two OSDs never write to one disk.

Each of these hosts sees an empty disk, and all hosts create their OSDs at the same time. Only a
person can say which host should have the disk.
"""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from orchestrator.model.disks.decisions import Decision, State
from orchestrator.model.facts import Device as Disk
from orchestrator.model.facts import Facts
from orchestrator.model.names import HostName
from orchestrator.planning.disks.selection import mark_skipped
from orchestrator.planning.disks.unusable_devices import LEVELS, Tree

SYNTHETIC_WWN_PREFIXES = ("nvme.", "t10.")
"""The prefixes of WWNs that are built from the disk's model and serial number.

Such a WWN may not be unique: two emulated disks can have the same WWN.
"""

DecisionsByHost = Mapping[HostName, tuple[Decision, ...]]
Identity = tuple[str, str, str, int]


def skip_shared_disks(facts: Facts, decisions_by_host: DecisionsByHost) -> DecisionsByHost:
    """Return all disk decisions, after skipping each disk that is selected on several hosts.

    A data disk is skipped too if its DB or WAL would be on such a disk.
    """
    refused = {}
    for same_disk in _group_by_identity(facts, decisions_by_host).values():
        if len({decision.host for decision in same_disk}) > 1:
            for decision in same_disk:
                refused[decision.host, decision.disk.name] = _skip_shared_disk(decision, same_disk)
    if not refused:
        return decisions_by_host
    shared_by_path = {
        (decision.host, decision.disk.stable_path): decision for decision in refused.values()
    }
    all_decisions = [decision for decisions in decisions_by_host.values() for decision in decisions]
    for decision in all_decisions:
        for path in _db_and_wal_paths(decision):
            if shared := shared_by_path.get((decision.host, path)):
                skipped = mark_skipped(
                    decision, ("SharedDisk", f"it needs {path}: {shared.reason}")
                )
                refused[decision.host, decision.disk.name] = replace(
                    skipped, is_skipped_despite_selection=True
                )
    return {
        host: tuple(refused.get((host, decision.disk.name), decision) for decision in decisions)
        for host, decisions in decisions_by_host.items()
    }


def _group_by_identity(
    facts: Facts, decisions_by_host: DecisionsByHost
) -> Mapping[Identity, Sequence[Decision]]:
    """Group the devices that new OSDs would write to by their physical disk, over all hosts."""
    by_identity: dict[Identity, list[Decision]] = {}
    for host, decisions in decisions_by_host.items():
        tree = Tree(host=facts.hosts[host])
        needed = {path for decision in decisions for path in _db_and_wal_paths(decision)}
        for decision in decisions:
            is_written = _gets_first_osd(decision) or decision.disk.stable_path in needed
            identity = _identity(decision.disk, tree) if is_written else None
            if identity:
                by_identity.setdefault(identity, []).append(decision)
    return by_identity


def _db_and_wal_paths(decision: Decision) -> tuple[str, ...]:
    """Return the paths of the DB and WAL devices that the new OSD would use."""
    wanted = decision.wanted
    if not wanted:
        return ()
    return tuple(path for path in (wanted.metadata_device, wanted.wal_device) if path)


def _gets_first_osd(decision: Decision) -> bool:
    return decision.state is State.SELECTED and not decision.osds


def _identity(disk: Disk, tree: Tree) -> Identity | None:
    """Return the WWN, serial number, model and size of the physical disk below this device.

    Return None if these values do not identify a single disk.
    """
    for _ in range(LEVELS):  # the maximum depth of stacked devices, such as LVM on multipath
        parent = tree.parent(disk) if disk.parent else None
        if parent is None:
            break
        disk = parent
    if not disk.wwn or disk.wwn.startswith(SYNTHETIC_WWN_PREFIXES):
        return None
    return disk.wwn, disk.serial, disk.model, disk.size


def _skip_shared_disk(decision: Decision, same_disk_decisions: Sequence[Decision]) -> Decision:
    others = sorted({other.host for other in same_disk_decisions} - {decision.host})
    text = (
        f"{', '.join(others)} would use the same disk, as its WWN shows; name it only for "
        "the host that should use it"
    )
    return replace(mark_skipped(decision, ("SharedDisk", text)), is_skipped_despite_selection=True)
