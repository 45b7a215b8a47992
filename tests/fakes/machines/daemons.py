"""The effects of playbook tasks on daemons and disks of simulated hosts.

A daemon's `record` is the hash of the configuration with which it was set up. `ceph.members_in_map`
is the monmap: each mon's address by its name.
"""

from typing import Any

from orchestrator.ansible.arguments.variables import Variables
from tests.fakes.machines.ceph import Ceph
from tests.fakes.machines.hosts import Disk, Machine


def start(
    ceph: Ceph, machine: Machine, kind: str, name: str, record: str, *, enabled: bool = True
) -> None:
    """Start a daemon, or restart it if its configuration has changed or drifted."""
    unit = machine.units[f"{kind}.{name}"]
    # `store` is the reason why a mon's store cannot be opened.
    assert not unit.store, f"{kind}.{name} cannot start"
    changed = unit.record != record or bool(unit.drifted)
    if changed and unit.active == "active":
        ceph.stop_for_restart(unit)
    if unit.active != "active":
        unit.started = ceph.clock
    unit.record = record
    unit.drifted = []
    unit.keyring = True
    unit.enabled = enabled
    unit.active = "active"


def mkfs(
    ceph: Ceph, machine: Machine, mon: dict[str, Any], variables: Variables, fsid: str
) -> None:
    """Create the store of a mon, unless it exists."""
    if f"mon.{mon['id']}" in machine.units:
        return
    unit = machine.daemon("mon", mon["id"], fsid)
    if variables.extra["mon_new_cluster"]:
        unit.epoch = 0
        unit.monmap = [
            {"name": peer["name"], "addr": peer["address"], "addrs": [peer["addrs"]]}
            for peer in variables.extra["ceph_mons"]
        ]
        return
    assert ceph.quorum(), "a mon can join only a quorum"
    unit.epoch = 0
    unit.monmap = ceph.monmap()


def enable(ceph: Ceph) -> None:
    """Enable the mons of a new cluster at boot. The roles do so after the first quorum."""
    assert ceph.quorum(), "mons of a creation that failed would come up again"
    for _, unit in ceph.units("mon"):
        unit.enabled = True


def join(ceph: Ceph, mon: dict[str, Any]) -> None:
    """Add a mon to the monmap of a running cluster. A real mon adds itself when it starts."""
    if ceph.members_in_map and mon["id"] not in ceph.members_in_map:
        assert ceph.quorum(), "a mon can join only a quorum"
        addrs = mon["addrs"]
        assert addrs not in ceph.members_in_map.values(), f"two mons at {addrs}"
        ceph.members_in_map[mon["id"]] = addrs
        ceph.map_changed = ceph.clock


def unmap(ceph: Ceph, name: str) -> None:
    """Remove a mon from the monmap."""
    if name not in ceph.members_in_map:
        return
    assert len(ceph.members_in_map) > 2, "never from two mons to one"
    del ceph.members_in_map[name]
    assert ceph.quorum(), f"mon.{name} left the map and took the majority along"


def readdress(ceph: Ceph, name: str, mons: list[dict[str, Any]]) -> None:
    """Change a mon's address in the monmap.

    Peers in `ceph.grudging` reject it until they restart.
    """
    ceph.members_in_map[name] = next(mon["addrs"] for mon in mons if mon["name"] == name)
    ceph.map_changed = ceph.clock
    ceph.kept_out_by[name] = ceph.grudging & set(ceph.members_in_map) - {name}


def restart(ceph: Ceph, name: str) -> None:
    """Restart a mon, after which it no longer rejects any peer."""
    ceph.restarted_mons.append((name, ceph.map_changed))
    ceph.grudging.discard(name)
    next(unit for _, unit in ceph.units("mon") if unit.id == name).started = ceph.clock
    for peers in ceph.kept_out_by.values():
        peers.discard(name)


def prepare(ceph: Ceph, machine: Machine, device: dict[str, Any], fsid: str) -> None:
    """Create an OSD on a blank disk. A disk that has one is left alone."""
    disk = next(disk for disk in machine.disks if device["path"].endswith(f"-{disk.name}"))
    if disk.osd:
        return
    assert not disk.content, f"{disk.name} holds {disk.content} and was about to be prepared"
    disk.osd = {**ceph.new_osd(machine, disk, device.get("osd_ids", ())), "fsid": fsid}


def activate(ceph: Ceph, machine: Machine, disk: Disk, record: str, fsid: str) -> None:
    """Start the OSD of a disk. If `ceph.deadly` is set, an OSD that starts anew crashes."""
    if disk.osd and disk.osd["fsid"] == fsid:
        name = str(disk.osd["id"])
        unit = machine.daemon("osd", name, fsid)
        unit.osd_uuid = disk.osd["uuid"]
        keeps_running = unit.active == "active" and unit.record in ("", record)
        start(ceph, machine, "osd", name, record)
        if not keeps_running:
            unit.active = "failed" if ceph.deadly else "active"
            map_entry = next(osd for osd in ceph.osds if osd["uuid"] == unit.osd_uuid)
            map_entry["up"] = not ceph.deadly
