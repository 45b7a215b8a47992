"""Reads the OSD maps on an OSD's disk. This needs neither a mon nor the OSD's data folder.

Reading only the OSD with the newest map is enough. Across all OSDs that it reads,
`ceph-objectstore-tool --op update-mon-db` keeps only the maps from the highest oldest epoch to the
highest newest epoch (rebuild_mondb.cc), and that OSD has all of these.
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
"""Maps each symlink in an OSD's data folder to the key in `osd` that has its device."""
_CRYPT_NAME_PREFIX = "ceph-recovery-"
"""The name prefix of the dm-crypt devices that a recovery opens."""


def status(osd_id: int, sockets: Path) -> Mapping[str, Any]:
    """Return `status` from the OSD's admin socket, or {} if the OSD does not answer."""
    with suppress(CephError):
        path = str(sockets / f"ceph-osd.{osd_id}.asok")
        return dict(admin_socket.send_command(path, {"prefix": "status"}, 10))
    return {}


def describe(osd: Mapping[str, Any], passphrase: str, sockets: Path = layout.RUN) -> dict[str, Any]:
    """Return an OSD's state and its newest map epoch, or why it cannot be read.

    `osd` is an entry of `osd_listing.osds`. In the result, `locked` means that the OSD is encrypted
    and `passphrase` does not open it.
    """
    is_locked = osd["encrypted"] and not _cryptsetup_open(
        passphrase, "--test-passphrase", osd["path"]
    )
    info = status(osd["id"], sockets)
    is_running = info.get("osd_fsid") == osd["uuid"]
    facts = {"id": osd["id"], "uuid": osd["uuid"], "locked": is_locked, "runs": is_running}
    try:
        if not is_running:
            with _objectstore_tool_for(osd, passphrase) as tool:
                info = _superblock(tool)
    except (HostError, ValueError) as error:
        return {**facts, "problem": str(error).rpartition("\n")[2]}
    return {**facts, "epoch": newest_epoch(info)}


def _superblock(tool: list[str]) -> Any:  # noqa: ANN401 - JSON
    try:
        output = program.run([*tool, "--op=dump-super"], stores.SECONDS)
    except program.ProgramError as error:  # even on success, the tool exits with a count of bytes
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
    """Write the maps of a stopped OSD to an archive. The archive contains no cephx keys."""
    with _objectstore_tool_for(osd, passphrase) as tool:
        # Run the tool twice: after the first run, the mon store wrongly claims to have all maps
        # from epoch 1.
        for _pass in range(2):
            program.run([*tool, "--op=update-mon-db", f"--mon-store-path={folder}"], stores.SECONDS)
    stores.edit(folder, "rm-prefix", "auth")  # entries without a key
    with tarfile.open(archive, "w") as packed:
        for name in ("store.db", "kv_backend"):
            packed.add(folder / name, name)


@contextmanager
def _objectstore_tool_for(osd: Mapping[str, Any], passphrase: str) -> Iterator[list[str]]:
    """Create a temporary OSD folder, and yield the `ceph-objectstore-tool` command for it.

    No lock is needed, because BlueStore locks the devices itself.
    """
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
    """Return the dm-crypt device on top of `device`, and open it if necessary.

    If a recovery has opened it, `stack` closes it again.
    """
    kernel_name = Path(os.path.realpath(device)).name
    holders = Path("/sys/class/block", kernel_name).glob("holders/*/dm/name")
    name = next((file.read_text().strip() for file in holders), "")
    if not name:
        name = _CRYPT_NAME_PREFIX + kernel_name
        if not _cryptsetup_open(passphrase, device, name):
            raise HostError("it is encrypted and closed, and no passphrase at hand opens it")
    # Close it even if a killed recovery opened it. While it is open, the OSD cannot start.
    if name.startswith(_CRYPT_NAME_PREFIX):
        stack.callback(program.run, ["cryptsetup", "close", name], stores.SECONDS)
    return f"/dev/mapper/{name}"


def _cryptsetup_open(passphrase: str, *arguments: str) -> bool:
    """Run `cryptsetup open` with the passphrase, and return whether it has succeeded."""
    if not passphrase:
        return False
    done = subprocess.run(
        ["cryptsetup", "open", "--key-file=-", *arguments],
        input=passphrase.encode(),
        capture_output=True,
        **program.start_options("cryptsetup"),
        check=False,
    )
    return done.returncode == 0
