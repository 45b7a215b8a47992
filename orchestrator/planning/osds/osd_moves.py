"""Removes the systemd unit of an OSD from its old host, if the disk is now in another host.

The label on the disk proves that the disk was moved: only one device has this label, and it is in
the other host. No data is lost, because the folder of an OSD can be recreated from the label.
Still, the old folder is only moved aside.
"""

from collections.abc import Iterator

from orchestrator.model.facts import Osd
from orchestrator.model.plan import AbsentStep, Action, Change, Remains, RemovedDaemon
from orchestrator.planning.context import Context
from orchestrator.planning.daemons import daemon_removal
from orchestrator.planning.disks import osd_places


def steps(context: Context) -> Iterator[AbsentStep]:
    gone = [one for one in context.survey.moved if is_obsolete(context, one)]
    yield from daemon_removal.steps(
        context, [(_change(one), _daemon_to_remove(one)) for one in gone]
    )


def is_obsolete(context: Context, one: osd_places.Moved) -> bool:
    """Whether the unit of a moved OSD can be removed from the old host.

    If the unit is stopped, it can be removed once the OSD runs on the new host. If the unit still
    runs, the disk may still be in the old host. So the unit is removed only if Ceph says that the
    OSD is down, and all disks of the old host can be read.
    """
    if not one.daemon.running:
        return _runs_on_new_host(context, one)
    host = context.facts.hosts[one.old]
    osd = _osd_map_entry(context, one)
    unread = any(device.error for device in host.devices)
    return osd is not None and osd.uuid == one.daemon.osd_uuid and not osd.up and not unread


def _runs_on_new_host(context: Context, one: osd_places.Moved) -> bool:
    daemons = context.facts.hosts[one.new.host].daemons
    return any(each.running and each.osd_uuid == one.daemon.osd_uuid for each in daemons)


def _osd_map_entry(context: Context, one: osd_places.Moved) -> Osd | None:
    known = context.known_osds or {}
    return next((osd for osd in known.values() if str(osd.id) == one.daemon.id), None)


def _change(one: osd_places.Moved) -> Change:
    reason = f"its disk is {one.new.path} on {one.new.host} now"
    return Change(action=Action.REMOVE, subject=one.daemon.name, host=one.old, reason=reason)


def _daemon_to_remove(one: osd_places.Moved) -> RemovedDaemon:
    data = Remains.ASIDE
    return RemovedDaemon(type=one.daemon.type, id=one.daemon.id, host=one.old, data=data)
