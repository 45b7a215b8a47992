"""Reads, copies and changes the store of a mon with Ceph's offline tools."""

from __future__ import annotations

import os
import shutil
import struct
import tempfile
import time
from contextlib import suppress
from pathlib import Path

from ..common import managed_file, program
from ..mon import monmap

SECONDS = 1800.0
_YEAR_2020 = 1_577_836_800
OFFLINE = ("--conf=/dev/null", "--no-mon-config", "--log-to-file=false", "--mon-data-avail-crit=0")
"""The options for offline use of ceph-mon.

ceph.conf may name a network that is gone, and the mon could not write to a log that root created.
"""


def edit(folder: Path, *arguments: str) -> None:
    """Run a `ceph-kvstore-tool` command, such as `get` or `set`, on the mon store in `folder`."""
    program.run(["ceph-kvstore-tool", "rocksdb", str(folder / "store.db"), *arguments], SECONDS)


def read(folder: Path, service: str, key: object) -> bytes:
    """Return one value of a store. No mon may have the store open.

    `service` is the key's prefix, such as `monmap`, `auth` or `paxos`.
    """
    with tempfile.NamedTemporaryFile() as file:
        edit(folder, "get", service, str(key), "out", file.name)
        return file.read()


def version(folder: Path, service: str, key: str = "last_committed") -> int:
    return int.from_bytes(read(folder, service, key), "little")


def _commit(folder: Path, service: str, number: int, content: bytes) -> None:
    """Store `content` as version `number` of a service, and make it the last committed version."""
    with tempfile.NamedTemporaryFile(buffering=0) as file:
        file.write(content)
        edit(folder, "set", service, str(number), "in", file.name)
    edit(folder, "set", service, "last_committed", "ver", str(number))


def snapshot(folder: Path, target: Path) -> None:
    """Copy a store so that tools can open it even while its mon runs. Hard links save space."""
    shutil.copytree(folder, target, copy_function=_link_or_copy)


def _link_or_copy(source: str, target: str) -> None:
    if source.endswith(".sst"):  # RocksDB never changes such a file
        with suppress(OSError):
            os.link(source, target)
            return
    shutil.copy2(source, target)


def extract_monmap(folder: Path, file: str) -> monmap.MonView:
    _run_mon(folder, f"--extract-monmap={file}")
    return monmap.parse_monmaptool_output(program.run(["monmaptool", "--print", file], SECONDS))


def _run_mon(folder: Path, task_option: str) -> None:
    mon_options = ("--admin-socket=", "--id=any", f"--mon-data={folder}")
    program.run(["ceph-mon", *OFFLINE, monmap.NO_COMPACTION, *mon_options, task_option], SECONDS)


def reduce_to_one(folder: Path, name: str, addrs: str) -> None:
    """Make this mon the only member of its monmap. The store is valid after every step."""
    _skip_client_ids(folder)
    if version(folder, "paxos", "first_committed") <= 1:
        # Otherwise a new mon would replay Paxos from the start, and miss our offline changes.
        edit(folder, "set", "paxos", "first_committed", "ver", "2")
    with tempfile.TemporaryDirectory() as temporary:
        file = f"{temporary}/monmap"
        old = extract_monmap(folder, file)
        # The monmap with the highest epoch wins, and a lost mon may have a higher epoch than this
        # store. So skip ahead: --inject-monmap uses the store's last epoch plus one.
        _commit(folder, "monmap", max(old.epoch + 1, _unused_epoch()), Path(file).read_bytes())
        program.run(["monmaptool", *(f"--rm={mon.name}" for mon in old.members), file], SECONDS)
        program.run(["monmaptool", "--addv", name, addrs, file], SECONDS)
        _run_mon(folder, f"--inject-monmap={file}")


def _skip_client_ids(folder: Path) -> None:
    """Advance the clients' global ids beyond any id that a lost mon may have assigned.

    With a reused id, an OSD could mistake a new write for a repeated request in its log, and drop
    it. The bytes encode an `AuthMonitor::Incremental`: three version bytes, the length (12), the
    type (0, GLOBAL_ID), and the new highest id, for which we take the time in milliseconds.
    """
    increment = struct.pack("<BBBIIQ", 1, 2, 2, 12, 0, int(time.time() * 1000))
    _commit(folder, "auth", version(folder, "auth") + 1, increment)


def skip_fsmap_epochs(folder: Path) -> None:
    """Advance the FSMap's epoch beyond any epoch that a lost mon may have used.

    OSDs identify an MDS by its rank and the epoch in which it started. If an MDS reused an old
    epoch, the OSDs would drop its writes, and its journal would have gaps.
    """
    epoch = _unused_epoch()
    fsmap = bytearray(read(folder, "mdsmap", version(folder, "mdsmap")))
    struct.pack_into("<i", fsmap, 6, epoch)  # the first field, behind two versions and a length
    _commit(folder, "mdsmap", epoch, bytes(fsmap))
    edit(folder, "set", "mdsmap", "first_committed", "ver", str(epoch))


def _unused_epoch() -> int:
    """Return an epoch that no map can have reached.

    Use the seconds since 2020, because mons create at most about one epoch of a map per second.
    """
    return int(time.time()) - _YEAR_2020


def chown_and_sync(folder: Path) -> None:
    """Make `ceph` the store's owner again after the tools ran as root, and flush it to disk."""
    managed_file.chown_tree(folder, "ceph")
    program.run(["sync", "--file-system", f"{folder}/"], SECONDS)
