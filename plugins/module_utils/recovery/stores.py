"""Reads, copies and changes the store of a mon with Ceph's offline tools."""

from __future__ import annotations

import os
import shutil
import tempfile
from contextlib import suppress
from typing import TYPE_CHECKING

from ..common import program
from ..mon import monmap

if TYPE_CHECKING:
    from pathlib import Path

SECONDS = 1800.0
OFFLINE = ("--conf=/dev/null", "--no-mon-config", "--log-to-file=false")
"""ceph.conf may name a network that is gone, and a log of root would lock the mon out of it."""
LEAP = 1000
"""How far the epoch of the monmap jumps. Of two monmaps, mons and clients believe the one with the
higher epoch, and a lost mon may have seen epochs that this one has missed."""


def edit(folder: Path, *words: str) -> None:
    program.run(["ceph-kvstore-tool", "rocksdb", str(folder / "store.db"), *words], SECONDS)


def version(folder: Path, service: str) -> int:
    """Return the last version of `paxos`, `osdmap` or `monmap`. No mon may have the store open."""
    with tempfile.NamedTemporaryFile() as file:
        edit(folder, "get", service, "last_committed", "out", file.name)
        return int.from_bytes(file.read(), "little")


def snapshot(folder: Path, target: Path) -> None:
    """Make a store that tools may open, also while its mon runs. It takes hardly any room."""
    shutil.copytree(folder, target, copy_function=_link_or_copy)


def _link_or_copy(source: str, target: str) -> None:
    if source.endswith(".sst"):  # RocksDB never changes such a file
        with suppress(OSError):
            os.link(source, target)
            return
    shutil.copy2(source, target)


def reduce_to_one(folder: Path, name: str, addrs: str) -> None:
    """Make this mon the only one of its monmap. After each command, the store is whole."""
    mon = ["ceph-mon", *OFFLINE, f"--id={name}", f"--mon-data={folder}"]
    with tempfile.TemporaryDirectory() as temporary:
        file = f"{temporary}/monmap"
        program.run([*mon, f"--extract-monmap={file}"], SECONDS)
        old = monmap.parse_monmaptool_output(program.run(["monmaptool", "--print", file], SECONDS))
        # --inject-monmap gives its map the epoch that follows the last one of the store.
        leap = str(old.epoch + LEAP)
        edit(folder, "set", "monmap", leap, "in", file)
        edit(folder, "set", "monmap", "last_committed", "ver", leap)
        program.run(["monmaptool", *(f"--rm={one.name}" for one in old.members), file], SECONDS)
        program.run(["monmaptool", "--addv", name, addrs, file], SECONDS)
        program.run([*mon, f"--inject-monmap={file}"], SECONDS)


def hand_to_ceph(folder: Path) -> None:
    """Undo that the tools ran as root, and see that their work outlives a power cut."""
    program.run(["chown", "--recursive", "ceph:ceph", f"{folder}/"], SECONDS)
    program.run(["sync", "--file-system", f"{folder}/"], SECONDS)
