"""Finds the host and the device of each OSD.

We identify an OSD by its uuid and fsid, not by its host. If its disk moves to another host, the OSD
starts there.

Sometimes the same OSD is found on two devices. Either one device is a copy of the other, or two
hosts can reach the same disk. We do not start such an OSD, because that could destroy the data on
both devices.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass

from orchestrator.model.daemons import supervisor
from orchestrator.model.facts import Daemon, DaemonType, Device, Facts, Host
from orchestrator.model.names import Fsid, HostName, OsdId
from orchestrator.model.plan import Reason


@dataclass(frozen=True, slots=True, kw_only=True)
class Place:
    """One device on which an OSD was found."""

    host: HostName
    osd: OsdId
    path: str


Places = Mapping[str, Sequence[Place]]
"""Maps each OSD's uuid to the places (host and device) where the OSD was found.

An OSD should have only one place. More places mean a duplicate.
"""


def locate_osds(facts: Facts, fsid: Fsid | None) -> Places:
    """Return the devices on which each OSD of this cluster was found, by the OSD's uuid.

    Several paths to one disk count as one place.
    """
    places: dict[str, list[Place]] = {}
    for host in facts.hosts.values():
        disks_by_uuid: dict[str, list[Device]] = {}
        for disk in host.devices:
            if disk.osd and disk.osd.fsid == fsid and disk.osd.id >= 0:
                disks_by_uuid.setdefault(disk.osd.uuid, []).append(disk)
        for uuid, disks in disks_by_uuid.items():
            places.setdefault(uuid, []).extend(_distinct_places(host.name, disks))
        for osd in host.osds_lvm:
            if osd.fsid == fsid and osd.uuid not in disks_by_uuid:
                place = Place(host=host.name, osd=osd.id, path=osd.path)
                places.setdefault(osd.uuid, []).append(place)
    return places


def _distinct_places(host: HostName, disks: Sequence[Device]) -> Iterator[Place]:
    """Yield the OSD's location on each physical disk.

    Several paths to one disk count once. A child device, such as a logical volume, is
    skipped if its parent is in the list too.
    """
    names = {disk.name for disk in disks}
    known_wwns: set[str] = set()
    for disk in disks:
        is_same_disk = disk.wwn and disk.wwn in known_wwns
        if disk.parent in names or is_same_disk or not disk.osd:
            continue
        known_wwns.add(disk.wwn)
        yield Place(host=host, osd=disk.osd.id, path=disk.stable_path)


def duplicate_uuids(locations: Places) -> frozenset[str]:
    return frozenset(uuid for uuid, places in locations.items() if len(places) > 1)


def duplicate_osd_reasons(locations: Places) -> Iterator[Reason]:
    for uuid in sorted(duplicate_uuids(locations)):
        places = locations[uuid]
        listed = " and ".join(f"{place.path} on {place.host}" for place in places)
        text = (
            f"osd.{places[0].osd}, uuid {uuid}, is on {listed}: a cloned disk, or one that both "
            "reach. Neither is started; remove one of them"
        )
        yield Reason(code="DuplicateOsd", message=text)


@dataclass(frozen=True, slots=True, kw_only=True)
class Moved:
    """An OSD whose disk is now in another host. Its systemd unit is still on the old host."""

    daemon: Daemon
    old: HostName
    new: Place


def find_moved_osds(facts: Facts, locations: Places) -> Iterator[Moved]:
    for host in facts.hosts.values():
        for daemon in host.daemons_of(DaemonType.OSD):
            place = _place_on_other_host(host, daemon, locations)
            if place:
                yield Moved(daemon=daemon, old=host.name, new=place)


def _place_on_other_host(host: Host, daemon: Daemon, locations: Places) -> Place | None:
    places = locations.get(daemon.osd_uuid, ())
    if len(places) != 1 or places[0].host == host.name:
        return None
    return places[0]


def moved_osd_notice(moved_osd: Moved) -> Reason:
    """Say that the disk of an OSD has moved, and what happens to the unit on the old host."""
    unit = supervisor.unit_name(moved_osd.daemon)
    text = (
        f"the disk of {moved_osd.daemon.name} is now {moved_osd.new.path} on {moved_osd.new.host}; "
    )
    if moved_osd.daemon.running:
        text += f"{unit} still runs here, so it is not started there: stop one of them"
    else:
        text += f"when it runs there, {unit} is removed here"
    return Reason(code="OsdMoved", host=moved_osd.old, message=text)
