"""Checks the OSDs' disks and formats. Each public function is one check of `table.py`."""

from collections.abc import Iterator, Sequence

from orchestrator.audit import state
from orchestrator.audit.findings import CheckInputs, Problem, Severity
from orchestrator.audit.remedies import ceph_command
from orchestrator.model.facts.details import OsdMetadata
from orchestrator.shared.wording import format_bytes, pluralize

_WEAR_FOR_HINT, _WEAR_FOR_WARNING = 0.75, 0.9
_OLD_ALLOCATION_UNIT = 64 << 10
_LARGE_DISK = 256 << 30
"""A smaller disk recovers quickly wherever its DB is, and is usually virtual."""
_SMALLEST_DB_SHARE = 0.01
"""Ceph's manual asks for 1% to 4% of the data device."""


def worn_disks(inputs: CheckInputs) -> Iterator[Problem]:
    disks = [disk for disk in inputs.cluster.details.disks or () if disk.daemons]
    for disk in sorted(disks, key=lambda disk: -(disk.wear or 0)):
        name = f"the disk {disk.id} of {', '.join(disk.daemons)}"
        commands = [ceph_command("device", "get-health-metrics", disk.id)]
        # Ceph writes 0.000000 if it expects no failure.
        if disk.fails_by and not disk.fails_by.startswith("0"):
            text = f"Ceph expects {name} to fail by {disk.fails_by}"
            yield Problem(Severity.WARNING, text, commands, disk.daemons)
        elif disk.wear and disk.wear >= _WEAR_FOR_HINT:
            severity = Severity.WARNING if disk.wear >= _WEAR_FOR_WARNING else Severity.HINT
            text = f"{name} has used {disk.wear:.0%} of its rated life"
            yield Problem(severity, text, commands, disk.daemons)


def filestore(inputs: CheckInputs) -> Iterator[Problem]:
    if osds := [osd for osd in _osds_in_use(inputs) if osd.store == "filestore"]:
        yield _problem(Severity.WARNING, "FileStore is the format of", osds)


def large_allocation_unit(inputs: CheckInputs) -> Iterator[Problem]:
    if osds := [osd for osd in _osds_in_use(inputs) if osd.min_alloc_size >= _OLD_ALLOCATION_UNIT]:
        unit = format_bytes(osds[0].min_alloc_size)
        yield _problem(Severity.HINT, f"each object takes at least {unit} on", osds)


def slow_or_small_db(inputs: CheckInputs) -> Iterator[Problem]:
    osds = _osds_in_use(inputs)
    large = [osd for osd in osds if osd.size >= _LARGE_DISK]
    if small := [osd for osd in large if 0 < osd.db_size < _SMALLEST_DB_SHARE * osd.size]:
        sizes = f"{format_bytes(small[0].db_size)} for {format_bytes(small[0].size)}"
        text = f"the DB device has under 1% of the data device's size ({sizes}) on"
        yield _problem(Severity.HINT, text, small)
    if rotational := [osd for osd in large if osd.is_db_rotational]:
        yield _problem(Severity.HINT, "the DB is on an HDD for", rotational)


def _osds_in_use(inputs: CheckInputs) -> list[OsdMetadata]:
    in_use = {osd.id for osd in inputs.cluster.osds if osd.in_}
    return [osd for osd in inputs.cluster.details.osds if osd.id in in_use]


def _problem(severity: Severity, text: str, osds: Sequence[OsdMetadata]) -> Problem:
    ids = [osd.id for osd in osds]
    evidence = f"{text} {pluralize(len(ids), 'OSD')}: {state.list_osds(ids)}"
    return Problem(
        severity, evidence, [ceph_command("osd", "metadata", ids[0])], state.osd_names(ids)
    )
