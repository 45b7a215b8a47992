"""Reads SMART health and switches the locator LEDs of disks, for `orchestrator devices`."""

import json

from orchestrator.model.daemons import supervisor
from orchestrator.model.derived import grouped
from orchestrator.model.disks import smart
from orchestrator.model.disks.device_report import Listing
from orchestrator.model.facts import Device, Facts, Host
from orchestrator.model.names import HostName
from orchestrator.workstation import shells


def health(
    shell: shells.Shell, listing: Listing, facts: Facts
) -> dict[tuple[HostName, str], smart.Smart]:
    """Return the SMART health by host and path. A host that cannot report it is left out."""
    hosts_with_smartctl = {
        host.name for host in facts.hosts.values() if host.smartctl or supervisor.runs_image(host)
    }
    whole_disks = (
        decision
        for decision in listing.devices
        if decision.host in hosts_with_smartctl and not decision.disk.parent
    )
    by_host = grouped(whole_disks, lambda decision: decision.host)

    def command(host: HostName) -> list[str]:
        paths = (decision.disk.path for decision in by_host[host])
        return shell.on_host(host, shells.program("disk", "smart", *paths))

    shell.connect(by_host)
    texts, _errors = shells.outputs(by_host, command)
    health_by_disk = {}
    for host, text in texts.items():
        for path, report in json.loads(text).items():
            if disk_health := smart.read(report):
                health_by_disk[host, path] = disk_health
    return health_by_disk


def find_by_name(facts: Facts, name: str) -> list[tuple[HostName, Device]]:
    """Return the disks that match `name`: a serial number, `osd.N`, or `host:path`."""
    return [
        (host.name, disk)
        for host in facts.hosts.values()
        for disk in host.devices
        if name in _names(host, disk)
    ]


def set_lights(
    shell: shells.Shell, disks: list[tuple[HostName, Device]], state: str
) -> list[dict[str, str]]:
    """Turn the disks' locator LEDs "on" or "off", and return a row for each disk."""
    shell.connect({host for host, _ in disks})
    for host, disk in disks:
        try:
            shells.output(shell.on_host(host, shells.program("disk", state, disk.path)))
        except shells.UnreachableError as error:
            serial = f" (serial number {disk.serial})" if disk.serial else ""
            raise shells.UnreachableError(f"{host}:{disk.stable_path}{serial}: {error}") from error
    return [{"host": host, "device": disk.stable_path, "light": state} for host, disk in disks]


def _names(host: Host, disk: Device) -> set[str]:
    """Return all names that users may give a disk: its serial number, its OSDs, and `host:path`."""
    paths = {disk.name, disk.path, disk.stable_path, *disk.links}
    on_volumes = (osd for osd in host.osds_lvm if paths.intersection(osd.devices))
    osds = {osd.id for osd in on_volumes if osd.fsid == host.conf.fsid}
    if disk.osd and disk.osd.fsid == host.conf.fsid and disk.type not in {"lvm", "crypt"}:
        osds.add(disk.osd.id)
    return {
        disk.serial,
        *(f"osd.{osd}" for osd in osds),
        *(f"{host.name}:{path}" for path in paths),
    }
