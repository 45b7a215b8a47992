"""Finds out since when OSDs are down.

The OSD map has a `down_stamp` for each OSD. But an OSD that stops cleanly declares itself dead in
the same epoch, and the mons then keep the stamp of its previous outage. For such an OSD, the time
is that of the map in which it went down.
"""

from __future__ import annotations

from contextlib import suppress
from datetime import datetime
from typing import TYPE_CHECKING, Any

from ...ceph.ceph_client import CephError

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    from ...ceph.ceph_client import CephClient

    Json = Mapping[str, Any]

_KEPT_MAPS = 500  # the default of mon_min_osdmap_epochs
_MAX_MAPS_READ = 3  # each may have megabytes


def from_stamps(dump: Json) -> dict[int, float]:
    """Return the Unix time for each down OSD whose `down_stamp` can be trusted."""
    times = {
        osd["osd"]: _unix_time(info.get("down_stamp"))
        for osd, info in _down_osds(dump)
        if not _has_declared_itself_dead(osd, info)
    }
    return {osd: time for osd, time in times.items() if time is not None}


def query(client: CephClient, dump: Json | None) -> dict[int, float]:
    """Return the Unix time for the OSDs that have stopped cleanly, beginning with the earliest.

    If the map of that time may be trimmed, a later one counts. So no result is too early.
    """
    if not dump:
        return {}
    epoch_by_osd = {
        osd["osd"]: max(osd["down_at"], dump["epoch"] - _KEPT_MAPS + 1)
        for osd, info in _down_osds(dump)
        if _has_declared_itself_dead(osd, info)
    }
    time_by_epoch = {}
    for epoch in sorted(set(epoch_by_osd.values()))[:_MAX_MAPS_READ]:
        with suppress(CephError):
            old_map = dump if epoch == dump["epoch"] else client.command("osd dump", epoch=epoch)
            if (time := _unix_time(old_map.get("modified"))) is not None:
                time_by_epoch[epoch] = time
    return {
        osd: time_by_epoch[epoch] for osd, epoch in epoch_by_osd.items() if epoch in time_by_epoch
    }


def _down_osds(dump: Json) -> Iterator[tuple[Json, Json]]:
    """Yield each down OSD with its entry of `osd_xinfo`."""
    infos = {info["osd"]: info for info in dump.get("osd_xinfo", ())}
    return ((osd, infos.get(osd["osd"], {})) for osd in dump["osds"] if not osd["up"])


def _has_declared_itself_dead(osd: Json, info: Json) -> bool:
    return bool(0 < osd.get("up_from", 0) <= info.get("dead_epoch", 0))


def _unix_time(stamp: object) -> float | None:
    try:
        return datetime.strptime(str(stamp), "%Y-%m-%dT%H:%M:%S.%f%z").timestamp()
    except ValueError:
        return None  # Ceph writes 0.000000 if it has no time
