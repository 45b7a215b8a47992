"""Reads and prepares a node's mon stores for `orchestrator recover`.

It runs in a pod that mounts the node's dataDirHostPath, reads JSON and prints JSON. Opening a store
writes to it, so all reading is done on a copy.
"""

from __future__ import annotations

import json
import os
import shutil
import sys
from contextlib import contextmanager
from typing import TYPE_CHECKING, Any

from ..ceph import cephx_keys
from ..ceph.ceph_client import CephError
from ..common import program
from ..common.managed_file import HostError
from ..recovery import host_state, private_mon, stores
from ..shared import polling
from . import node_rebuild

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator
    from pathlib import Path

    from ..mon import monmap

_ROOT = node_rebuild.ROOT
_SECONDS = 90.0
_QUORUM_SECONDS = 15.0


def look() -> dict[str, Any]:
    """Describe each readable mon store of this node, and list the mons with a damaged store."""
    readable, damaged = [], []
    for data in sorted(_ROOT.glob("mon-*/data")):
        mon = data.parent.name[len("mon-") :]
        try:
            readable.append(_describe(mon))
        except (HostError, OSError):
            damaged.append(mon)
    return {"stores": readable, "damaged": damaged}


def _describe(mon: str) -> dict[str, Any]:
    with _scratch_copy(mon) as copy:
        view = stores.extract_monmap(copy, f"{copy}/map")
        commits = osd_epoch = 0
        if view.epoch:  # a mon that was never in quorum has epoch 0
            commits = stores.version(copy, "paxos")
            osd_epoch = stores.version(copy, "osdmap")
    return {
        "mon": mon,
        "fsid": view.fsid,
        "epoch": view.epoch,
        "commits": commits,
        "osd_epoch": osd_epoch,
        "members": {member.name: [member.address, _port(member)] for member in view.members},
        "answers": _is_in_use(mon) and _has_quorum(mon, view),
    }


def _port(member: monmap.Member) -> int:
    """Return a mon's port of msgr1 if it has one, as Rook does, or else that of msgr2."""
    # Addresses look like `v1:IP:PORT/NONCE`, so `v1` sorts first.
    return int(min(member.addrs).partition("/")[0].rpartition(":")[2])


def _has_quorum(mon: str, view: monmap.MonView) -> bool:
    hosts = ",".join(member.vector for member in view.members)
    login_options = (
        "--name=mon.",
        f"--keyring={_store_folder(mon)}/keyring",
        f"--mon-host={hosts}",
    )
    try:
        program.run(["ceph", "--conf=/dev/null", *login_options, "quorum_status"], _QUORUM_SECONDS)
    except HostError:
        return False
    return True


def keys(mon: str) -> dict[str, Any]:
    """Return the newest keys of `mon.` and the admin.

    They are read from a temporary mon, which runs on a copy of the store and listens on loopback.
    """
    with _scratch_copy(mon) as copy:
        address = private_mon.free_address()
        stores.reduce_to_one(copy, mon, address)
        with private_mon.run_temporary_mon(copy, mon, address) as client:
            by_user = cephx_keys.read_all_keys(client)
    return {"mon_key": by_user["mon."], "admin_key": by_user["client.admin"]}


def prepare(mon: str, copy: str, *, alone: bool) -> dict[str, Any]:
    """Back up the store of a stopped mon into the sibling folder named `copy`.

    With `alone`, then take all other mons out of the original store's monmap.
    """
    if polling.wait_while(lambda: _is_in_use(mon), _SECONDS, pause=0.5):
        raise HostError(f"mon.{mon} still runs on its node; stop its process there")
    partial = _store_folder(mon).with_name("unfinished-copy")
    shutil.rmtree(partial, ignore_errors=True)
    stores.snapshot(_store_folder(mon), partial)
    program.run(["sync", "--file-system", str(partial)], _SECONDS)
    partial.rename(partial.with_name(copy))
    if alone:
        members = stores.extract_monmap(_store_folder(mon), "monmap").members
        stores.reduce_to_one(
            _store_folder(mon), mon, next(member.vector for member in members if member.name == mon)
        )
    return {}


def _store_folder(mon: str) -> Path:
    return _ROOT / f"mon-{mon}" / "data"


def _is_in_use(mon: str) -> bool:
    try:
        with (_store_folder(mon) / "store.db" / "LOCK").open("rb") as lock:
            os.lockf(lock.fileno(), os.F_TEST, 0)
    except FileNotFoundError:
        return False
    except (BlockingIOError, PermissionError):
        return True
    return False


@contextmanager
def _scratch_copy(mon: str) -> Iterator[Path]:
    with host_state.scratch_folder(_ROOT) as folder:
        stores.snapshot(_store_folder(mon), folder / "data")
        yield folder / "data"


def _main() -> dict[str, Any]:
    parameters = json.load(sys.stdin)
    tasks: dict[str, Callable[..., dict[str, Any]]] = {
        "look": look,
        "keys": keys,
        "prepare": prepare,
        "osds": node_rebuild.osds,
        "export": node_rebuild.export,
        "give": node_rebuild.give,
        "take": node_rebuild.take,
        "build": node_rebuild.build,
    }
    try:
        return tasks[parameters.pop("task")](**parameters)
    except (CephError, HostError, OSError) as error:
        return {"error": str(error)}


if __name__ == "__main__":
    json.dump(_main(), sys.stdout)
