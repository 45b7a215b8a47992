"""Reads the OSD maps on an OSD's disk. This needs no mon, and not the OSD's folder.

`ceph-objectstore-tool --op update-mon-db` keeps only the maps from the highest oldest epoch to
the highest newest epoch of the OSDs that it reads (rebuild_mondb.cc). So the OSD with the newest
map has all that a round through every OSD would collect.
"""

from __future__ import annotations

import json
import os
import subprocess
import tarfile
import tempfile
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..ceph import admin_socket
from ..ceph.ceph_client import CephError
from ..common import layout, program
from ..common.managed_file import HostError
from . import stores

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

_LINKS = {"block": "path", "block.db": "metadata_device", "block.wal": "wal_device"}
_MAPPED = "ceph-recovery-"


def status(number: int, sockets: Path) -> Mapping[str, Any]:
    """Return what an OSD's process says of itself, or {} if it has none that has read its disk."""
    with suppress(CephError):
        path = str(sockets / f"ceph-osd.{number}.asok")
        return dict(admin_socket.send_command(path, {"prefix": "status"}, 10))
    return {}


def describe(osd: Mapping[str, Any], passphrase: str, sockets: Path = layout.RUN) -> dict[str, Any]:
    """Return an OSD's state and its newest map epoch, or why it cannot be read.

    `osd` is an entry of `osd_listing.osds`.
    """
    locked = osd["encrypted"] and not _cryptsetup(passphrase, "--test-passphrase", osd["path"])
    info = status(osd["id"], sockets)
    runs = info.get("osd_fsid") == osd["uuid"]
    known = {"id": osd["id"], "uuid": osd["uuid"], "locked": locked, "runs": runs}
    try:
        if not runs:
            with _opened(osd, passphrase) as tool:
                info = _superblock(tool)
    except (HostError, ValueError) as error:
        return {**known, "problem": str(error).rpartition("\n")[2]}
    return {**known, "epoch": newest_epoch(info)}


def _superblock(tool: list[str]) -> Any:  # noqa: ANN401 - JSON
    try:
        output = program.run([*tool, "--op=dump-super"], stores.SECONDS)
    except program.ProgramError as error:  # after a success, its exit code is a count of bytes
        output = error.output
        if not output.startswith("{"):
            raise
    return json.JSONDecoder().raw_decode(output)[0]


def newest_epoch(info: Mapping[str, Any]) -> int:
    """Return the newest map epoch in an OSD's status or superblock.

    Since Ceph 19, the superblock has ranges such as `[1~70]`: a first epoch, and a count.
    """
    if "newest_map" in info:
        return int(info["newest_map"])
    first, _tilde, count = info["maps"].strip("[]").rpartition(",")[2].partition("~")
    return int(first) + int(count) - 1 if count else 0


def export(osd: Mapping[str, Any], passphrase: str, folder: Path, archive: Path) -> None:
    """Write the maps of a stopped OSD into an archive. It has no key."""
    with _opened(osd, passphrase) as tool:
        for _pass in range(2):  # after the first time, the store claims all maps from epoch 1
            program.run([*tool, "--op=update-mon-db", f"--mon-store-path={folder}"], stores.SECONDS)
    stores.edit(folder, "rm-prefix", "auth")  # entries without a key
    with tarfile.open(archive, "w") as packed:
        for name in ("store.db", "kv_backend"):
            packed.add(folder / name, name)


@contextmanager
def _opened(osd: Mapping[str, Any], passphrase: str) -> Iterator[list[str]]:
    """Yield the tool's command for a temporary folder. BlueStore itself locks the devices."""
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory(dir="/run")))
        for link, key in _LINKS.items():
            if device := osd[key]:
                plain = _decrypt(stack, device, passphrase) if osd["encrypted"] else device
                (folder / link).symlink_to(plain)
        prime = ("prime-osd-dir", f"--dev={folder}/block", f"--path={folder}", "--no-mon-config")
        program.run(["ceph-bluestore-tool", *prime], stores.SECONDS)
        (folder / "keyring").unlink(missing_ok=True)
        yield ["ceph-objectstore-tool", "--no-mon-config", f"--data-path={folder}"]


def _decrypt(stack: ExitStack, device: str, passphrase: str) -> str:
    kernel_name = Path(os.path.realpath(device)).name
    holders = Path("/sys/class/block", kernel_name).glob("holders/*/dm/name")
    name = next((file.read_text().strip() for file in holders), "")
    if not name and not _cryptsetup(passphrase, device, name := _MAPPED + kernel_name):
        raise HostError("it is encrypted and closed, and no passphrase at hand opens it")
    if name.startswith(_MAPPED):  # also that of a killed run: with it, the OSD could not start
        stack.callback(program.run, ["cryptsetup", "close", name], stores.SECONDS)
    return f"/dev/mapper/{name}"


def _cryptsetup(passphrase: str, *words: str) -> bool:
    if not passphrase:
        return False
    done = subprocess.run(
        ["cryptsetup", "open", "--key-file=-", *words],
        input=passphrase.encode(),
        capture_output=True,
        **program.start_options("cryptsetup"),
        check=False,
    )
    return done.returncode == 0
