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


def edit(folder: Path, *words: str) -> None:
    program.run(["ceph-kvstore-tool", "rocksdb", str(folder / "store.db"), *words], SECONDS)


def read(folder: Path, service: str, key: object) -> bytes:
    """Return one value of a store. No mon may have the store open."""
    with tempfile.NamedTemporaryFile() as file:
        edit(folder, "get", service, str(key), "out", file.name)
        return file.read()


def version(folder: Path, service: str, key: str = "last_committed") -> int:
    return int.from_bytes(read(folder, service, key), "little")


def _commit(folder: Path, service: str, number: int, content: bytes) -> None:
    with tempfile.NamedTemporaryFile(buffering=0) as file:
        file.write(content)
        edit(folder, "set", service, str(number), "in", file.name)
    edit(folder, "set", service, "last_committed", "ver", str(number))


def snapshot(folder: Path, target: Path) -> None:
    """Make a store that tools may open, also while its mon runs. It takes hardly any room."""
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


def _run_mon(folder: Path, task: str) -> None:
    mon_options = ("--admin-socket=", "--id=any", f"--mon-data={folder}")
    program.run(["ceph-mon", *OFFLINE, monmap.NO_COMPACTION, *mon_options, task], SECONDS)


def reduce_to_one(folder: Path, name: str, addrs: str) -> None:
    """Make this mon the only one of its monmap. After each command, the store is whole."""
    _skip_client_ids(folder)
    if version(folder, "paxos", "first_committed") <= 1:
        # Else a new mon would replay Paxos from its start, which lacks all that is done here.
        edit(folder, "set", "paxos", "first_committed", "ver", "2")
    with tempfile.TemporaryDirectory() as temporary:
        old = extract_monmap(folder, file := f"{temporary}/monmap")
        # Mons believe the monmap with the higher epoch, and a lost one may have seen more.
        # --inject-monmap gives its map the epoch that follows the last one of the store.
        _commit(folder, "monmap", max(old.epoch + 1, _unused_epoch()), Path(file).read_bytes())
        program.run(["monmaptool", *(f"--rm={mon.name}" for mon in old.members), file], SECONDS)
        program.run(["monmaptool", "--addv", name, addrs, file], SECONDS)
        _run_mon(folder, f"--inject-monmap={file}")


def _skip_client_ids(folder: Path) -> None:
    """Advance the clients' global ids past any that a lost mon can have given out.

    An OSD takes a write for a repeat, and drops it, if its log has the same client and request.
    This is an `AuthMonitor::Incremental` of the type GLOBAL_ID, behind its versions and length.
    """
    increment = struct.pack("<BBBIIQ", 1, 2, 2, 12, 0, int(time.time() * 1000))
    _commit(folder, "auth", version(folder, "auth") + 1, increment)


def skip_fsmap_epochs(folder: Path) -> None:
    """Advance the FSMap's epoch past any that a lost mon can have used.

    To the OSDs, an MDS is its rank and the epoch in which it began.
    An MDS that gets an old epoch again has its writes dropped, and its journal gets holes.
    """
    epoch = _unused_epoch()
    fsmap = bytearray(read(folder, "mdsmap", version(folder, "mdsmap")))
    struct.pack_into("<i", fsmap, 6, epoch)  # the first field, behind two versions and a length
    _commit(folder, "mdsmap", epoch, bytes(fsmap))
    edit(folder, "set", "mdsmap", "first_committed", "ver", str(epoch))


def _unused_epoch() -> int:
    """Return an epoch that no map can have reached.

    Mons make at most about one epoch of a map in a second.
    """
    return int(time.time()) - _YEAR_2020


def chown_and_sync(folder: Path) -> None:
    """Give the store back to the user ceph, as the tools ran as root, and flush it to disk."""
    managed_file.chown_tree(folder, "ceph")
    program.run(["sync", "--file-system", f"{folder}/"], SECONDS)
