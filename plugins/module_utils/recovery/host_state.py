"""Gathers what a systemd host can contribute to the recovery of a cluster without mon quorum.

That is its mon stores, OSDs and keys, and the state of an unfinished recovery.
"""

from __future__ import annotations

import fcntl
import json
import os
import shutil
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..common import layout, managed_file, records
from ..daemon import found_daemons
from ..host import client_keyrings, file_paths
from ..mon import mon_store
from ..osd import osd_listing
from . import osd_maps, stores, users

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

STATE_FILE = file_paths.RECOVERY
"""The state file of an unfinished recovery, on the first mon's host.

It has messages for the user.
"""
# The archive into which the recovery exports the OSD maps of one OSD.
MAPS = records.FOLDER / "osd-maps"
_DISKS_AT_ONCE = 4


@contextmanager
def scratch_folder(parent: Path | None = None) -> Iterator[Path]:
    """Yield an empty temporary folder next to the mons' data.

    Wait for its lock first, because a task of a killed run may still be using the folder.
    """
    if parent is None:
        # Only a container has an fsid in its paths.
        has_packaged_mon = any(not mon.fsid for mon in layout.daemons_with_data_folder("mon"))
        container_folder = "" if has_packaged_mon else layout.container_cluster_fsid()
        parent = layout.DATA / (container_folder or "mon")
    if not parent.is_dir():
        parent = Path("/var/lib")
    folder = parent / ".ceph-recovery"
    with ExitStack() as stack:
        lock = os.open(parent, os.O_RDONLY)
        stack.callback(os.close, lock)
        fcntl.flock(lock, fcntl.LOCK_EX)
        shutil.rmtree(folder, ignore_errors=True)
        try:
            folder.mkdir(mode=0o700)
            yield folder
        except OSError as error:
            raise managed_file.HostError(str(error)) from error
        finally:
            shutil.rmtree(folder, ignore_errors=True)


def osds(fsid: str) -> list[dict[str, Any]]:
    """List the cluster's OSDs on the disks of this host."""
    return osd_listing.collect({"fsid": fsid, "devices": []}, ())


def find_osd(fsid: str, uuid: str) -> dict[str, Any]:
    for osd in osds(fsid):
        if osd["uuid"] == uuid:
            return osd
    raise managed_file.HostError(f"no disk of this host holds the OSD {uuid}")


def unfinished_recovery(fsid: str) -> dict[str, Any]:
    state: dict[str, Any] = json.loads(managed_file.read(str(STATE_FILE)) or "{}")
    return state if state.get("fsid") == fsid else {}


def describe(fsid: str, passphrases: Mapping[str, str], scratch: Path) -> dict[str, Any]:
    """Return this host's OSDs and mon stores with their epochs, and the users in its keyrings."""

    def describe_osd(osd: Mapping[str, Any]) -> dict[str, Any]:
        return osd_maps.describe(
            osd,
            passphrases.get(osd["uuid"], ""),
            layout.find_daemon("osd", str(osd["id"])).socket_folder,
        )

    with ThreadPoolExecutor(_DISKS_AT_ONCE) as threads:
        return {
            "osds": list(threads.map(describe_osd, osds(fsid))),
            "mons": [_describe_store(name, scratch / name) for name in mon_store.local_ids()],
            "users": sorted({user["entity"] for user in keyring_users()}),
        }


def _describe_store(name: str, copy: Path) -> dict[str, Any]:
    """Return a mon store's last Paxos version and OSD map epoch, read from a copy at `copy`."""
    try:
        stores.snapshot(found_daemons.data_dir("mon", name), copy)
        version = stores.version(copy, "paxos")
        epoch = stores.version(copy, "osdmap")
    except (managed_file.HostError, OSError) as error:
        return {"name": name, "problem": str(error).rpartition("\n")[2]}
    return {"name": name, "version": version, "epoch": epoch}


def keyring_users() -> Iterator[dict[str, Any]]:
    """Yield the users of this host's keyrings, with their keys."""
    for path in (*Path("/etc/ceph").glob("ceph.*.keyring"), *client_keyrings.recorded_paths()):
        yield from users.parse(managed_file.read(str(path)))
    for daemon in dict.fromkeys((*layout.daemons_with_data_folder(), *layout.containers())):
        # Only an OSD's folder has the file `fsid`. It holds the OSD's uuid.
        uuid = managed_file.read(f"{daemon.folder}/fsid").strip() or None
        for user in users.parse(managed_file.read(f"{daemon.folder}/keyring")):
            yield {**user, "uuid": uuid}
