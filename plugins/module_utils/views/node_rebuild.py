"""Reads the OSDs of one node, and rebuilds a mon store from their maps. It runs in a pod.

`export` writes an OSD's maps to a file. `give` reads and `take` writes that file in pieces, to copy
it between pods. `build` creates the mon store from it.
"""

from __future__ import annotations

import base64
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..recovery import host_state, osd_maps, rebuild, stores

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

ROOT = Path("/rook-data")
_ADMIN_SOCKET_FOLDER = ROOT / "exporter"
_MAPS = Path("osd-maps")  # in the pod's own filesystem, so it is deleted with the pod
_PIECE_BYTES = 8 << 20


def osds(fsid: str, passphrases: Mapping[str, str], on_claims: Sequence[int]) -> dict[str, Any]:
    """Describe the node's OSDs.

    `on_claims` are the ids of the OSDs on PVCs. Such an OSD is only queried through its admin
    socket, because we must not open the devices of its pod.
    """
    reports = [
        osd_maps.describe(osd, passphrases.get(osd["uuid"], ""), _ADMIN_SOCKET_FOLDER)
        for osd in host_state.osds(fsid)
        if osd["id"] not in on_claims
    ]
    for osd_id in on_claims:
        status = osd_maps.status(osd_id, _ADMIN_SOCKET_FOLDER)
        if status.get("cluster_fsid") == fsid:
            state = {"epoch": osd_maps.newest_epoch(status), "runs": True, "on_claim": True}
            reports.append({"id": osd_id, "uuid": status["osd_fsid"], **state})
    return {"osds": reports}


def export(fsid: str, uuid: str, passphrase: str) -> dict[str, Any]:
    """Write the maps of the OSD `uuid` to a file. Return the offset of each piece, for `give`."""
    with host_state.scratch_folder(ROOT) as scratch:
        osd_maps.export(host_state.find_osd(fsid, uuid), passphrase, scratch, _MAPS)
    return {"starts": list(range(0, _MAPS.stat().st_size, _PIECE_BYTES))}


def give(start: int) -> dict[str, Any]:
    with _MAPS.open("rb") as file:
        file.seek(start)
        return {"start": start, "piece": base64.b64encode(file.read(_PIECE_BYTES)).decode()}


def take(start: int, piece: str) -> dict[str, Any]:
    with _MAPS.open("ab" if start else "wb") as file:
        file.write(base64.b64decode(piece))
    return {}


def build(mon: str, addrs: str, copy: str, given: Mapping[str, Any]) -> dict[str, Any]:
    """Build a mon's store from the exported OSD maps. An old store is renamed to `copy`.

    `given` has options of the module `ceph_recovery`, such as `backup` and `keys`. They supply what
    the maps lack. The result has notes for the admin.
    """
    data = ROOT / f"mon-{mon}" / "data"
    with host_state.scratch_folder(ROOT) as scratch:
        sources = rebuild.collect_sources({**given, "mon": mon}, data, scratch)
        new_store = scratch / "new"
        _users, notes = rebuild.build_store(_MAPS, new_store, mon, addrs, sources)
        stores.chown_and_sync(new_store)
        data.parent.mkdir(exist_ok=True)
        if data.exists():
            data.rename(data.with_name(copy))
        new_store.rename(data)
    return {"notes": notes}
