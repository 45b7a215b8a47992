"""Removes an OSD's systemd unit from the old host after its disk has moved to a new host.

We recognize the disk by its OSD label. The disk counts as moved if the new host is the
only place where we find that label.

The OSD's directory on the old host is moved aside, not deleted. All data in this
directory can be recreated from the label.
"""

from collections.abc import Iterator

from orchestrator.model.facts import Osd
from orchestrator.model.phases import Phase
from orchestrator.model.plan import AbsentStep, DataPolicy
from orchestrator.planning.context import Context
from orchestrator.planning.daemons import daemon_removal
from orchestrator.planning.disks import osd_places


def steps(context: Context) -> Iterator[AbsentStep]:
    hosts = context.view.hosts
    removals = [
        (hosts[moved.old], moved.daemon, f"its disk is {moved.new.path} on {moved.new.host} now")
        for moved in context.disk_inventory.moved_osds
        if is_obsolete(context, moved)
    ]
    if removals:
        yield daemon_removal.step(
            Phase.OSD_CLEANUP,
            removals,
            DataPolicy.ASIDE,
            context.fsid,
            context.mons,
            context.admin_host,
        )


def is_obsolete(context: Context, moved_osd: osd_places.Moved) -> bool:
    """Return whether the systemd unit of a moved OSD can be removed from the old host.

    A stopped unit can be removed once the OSD runs on the new host.

    A running unit needs more care, because the disk may still be in the old host. Ceph must
    report the OSD as down, and all disks of the old host must be readable.
    """
    if not moved_osd.daemon.running:
        return _runs_on_new_host(context, moved_osd)
    host = context.view.hosts[moved_osd.old]
    osd = _osd_map_entry(context, moved_osd)
    has_unreadable_disk = any(device.error for device in host.devices)
    return (
        osd is not None
        and osd.uuid == moved_osd.daemon.osd_uuid
        and not osd.up
        and not has_unreadable_disk
    )


def _runs_on_new_host(context: Context, moved_osd: osd_places.Moved) -> bool:
    daemons = context.view.hosts[moved_osd.new.host].daemons
    return any(
        daemon.running and daemon.osd_uuid == moved_osd.daemon.osd_uuid for daemon in daemons
    )


def _osd_map_entry(context: Context, moved_osd: osd_places.Moved) -> Osd | None:
    known = context.known_osds or {}
    return next((osd for osd in known.values() if str(osd.id) == moved_osd.daemon.id), None)
