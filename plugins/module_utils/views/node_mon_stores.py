"""Works on the mons' stores of one node for a recovery, in a pod that has its dataDirHostPath.

It reads JSON and prints JSON. Opening a store writes to it, so all reading is done on a copy.
"""

from __future__ import annotations

import json
import os
import shutil
import socket
import subprocess
import sys
import tempfile
import time
from contextlib import contextmanager
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..common import program
from ..common.managed_file import HostError
from ..mon import monmap

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator

_ROOT = Path("/rook-data")
_SECONDS = 90.0
_QUORUM_SECONDS = 15.0
_ALONE = ("--conf=/dev/null", "--no-mon-config", "--log-to-file=false", "--admin-socket=")


def look() -> dict[str, Any]:
    stores, damaged = [], []
    for data in sorted(_ROOT.glob("mon-*/data")):
        mon = data.parent.name[len("mon-") :]
        try:
            stores.append(_describe(mon))
        except (HostError, OSError):
            damaged.append(mon)
    return {"stores": stores, "damaged": damaged}


def _describe(mon: str) -> dict[str, Any]:
    with _scratch_copy(mon) as copy:
        view = _extract_monmap(copy, copy / "map")
        commits, osd_epoch = (view.epoch and _version(copy, part) for part in ("paxos", "osdmap"))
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
    """Rook names a mon by its port of msgr1, if it has one."""
    return int(min(member.addrs).partition("/")[0].rpartition(":")[2])


def _version(data: Path, part: str) -> int:
    read = ("get", part, "last_committed", "out", str(data / part))
    program.run(["ceph-kvstore-tool", "rocksdb", str(data / "store.db"), *read], _SECONDS)
    return int.from_bytes((data / part).read_bytes(), "little")


def _has_quorum(mon: str, view: monmap.MonView) -> bool:
    hosts = ",".join(member.vector for member in view.members)
    try:
        _ask_as_mon(_data(mon), hosts, _QUORUM_SECONDS, "quorum_status")
    except HostError:
        return False
    return True


def keys(mon: str) -> dict[str, Any]:
    """Return the newest keys of the mons and the admin. A mon on a copy tells them, on loopback."""
    with socket.socket() as free:
        free.bind(("127.0.0.1", 0))
        address = f"[v2:127.0.0.1:{free.getsockname()[1]}]"
    with _scratch_copy(mon) as copy:
        _leave_alone(copy, mon, address)
        quiet = ("--mon-cluster-log-to-file=false", "--mon-data-avail-crit=0")
        start = ["ceph-mon", *_ALONE, *quiet, "-f", f"--id={mon}", f"--mon-data={copy}"]
        with subprocess.Popen(start, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as trial:
            try:
                admin = _ask_as_mon(copy, address, _SECONDS, "auth", "get-key", "client.admin")
            finally:
                trial.kill()
        read = ["ceph-authtool", str(copy / "keyring"), "--name=mon.", "--print-key"]
        return {"mon_key": program.run(read, _SECONDS).strip(), "admin_key": admin.strip()}


def _ask_as_mon(data: Path, hosts: str, seconds: float, *words: str) -> str:
    who = ("--name=mon.", f"--keyring={data}/keyring", f"--mon-host={hosts}")
    return program.run(["ceph", "--conf=/dev/null", *who, *words], seconds)


def prepare(mon: str, copy: str, *, alone: bool) -> dict[str, Any]:
    """Copy the store of a stopped mon. With `alone`, take all other mons out of its monmap."""
    deadline = time.monotonic() + _SECONDS
    while _is_in_use(mon):
        if time.monotonic() > deadline:
            raise HostError(f"mon.{mon} still runs on its node; stop its process there")
        time.sleep(0.5)
    partial = _data(mon).with_name("unfinished-copy")
    shutil.rmtree(partial, ignore_errors=True)
    _copy(_data(mon), partial, os.link)
    program.run(["sync", "--file-system", str(partial)], _SECONDS)
    partial.rename(partial.with_name(copy))
    if alone:
        _leave_alone(_data(mon), mon)
    return {}


def _leave_alone(data: Path, mon: str, new_address: str = "") -> None:
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder, "map")
        for member in _extract_monmap(data, file).members:
            if member.name != mon or new_address:
                program.run(["monmaptool", str(file), "--rm", member.name], _SECONDS)
        if new_address:
            program.run(["monmaptool", str(file), "--addv", mon, new_address], _SECONDS)
        _run_mon(data, f"--inject-monmap={file}")


def _extract_monmap(data: Path, file: Path) -> monmap.MonView:
    _run_mon(data, f"--extract-monmap={file}")
    printed = program.run(["monmaptool", "--print", str(file)], _SECONDS)
    return monmap.parse_monmaptool_output(printed)


def _run_mon(data: Path, task: str) -> None:
    place = (f"--mon-data={data}", "--mon-data-avail-crit=0")
    program.run(["ceph-mon", *_ALONE, "--id=any", *place, task], _SECONDS)


def _data(mon: str) -> Path:
    return _ROOT / f"mon-{mon}" / "data"


def _is_in_use(mon: str) -> bool:
    try:
        with (_data(mon) / "store.db" / "LOCK").open("rb") as lock:
            os.lockf(lock.fileno(), os.F_TEST, 0)
    except FileNotFoundError:
        return False
    except (BlockingIOError, PermissionError):
        return True
    return False


@contextmanager
def _scratch_copy(mon: str) -> Iterator[Path]:
    with tempfile.TemporaryDirectory() as folder:
        _copy(_data(mon), Path(folder, "data"), os.symlink)
        yield Path(folder, "data")


def _copy(data: Path, target: Path, link: Callable[[str, str], None]) -> None:
    """RocksDB never changes its large .sst files, so links to them are enough."""

    def copy_file(old: str, new: str) -> None:
        (link if old.endswith(".sst") else shutil.copy2)(old, new)

    shutil.copytree(data, target, copy_function=copy_file)


def _main() -> dict[str, Any]:
    parameters = json.load(sys.stdin)
    tasks: dict[str, Callable[..., dict[str, Any]]] = {
        "look": look,
        "keys": keys,
        "prepare": prepare,
    }
    try:
        return tasks[parameters.pop("task")](**parameters)
    except (HostError, OSError) as error:
        return {"error": str(error)}


if __name__ == "__main__":
    json.dump(_main(), sys.stdout)
