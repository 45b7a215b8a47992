"""Reads what a mon on this host knows about its cluster, whether the mon runs or not.

A running mon answers over its admin socket. For a stopped mon, `ceph-mon` extracts the monmap from
the store. It runs as the user `ceph`, so that the store's files keep their owner.
"""

from __future__ import annotations

import errno
import re
import shutil
import tempfile
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path
from typing import Any

from ..ceph import admin_socket, cephx_keys
from ..ceph.ceph_client import CephError
from ..common import child, host_image, layout
from . import store_problem

_SOCKET_TIMEOUT_SECONDS = 10.0  # a mon with a slow disk answers late
_EXTRACT_SECONDS = 30.0  # after a power cut the tool first replays the store's log
NO_COMPACTION = (
    "--mon-rocksdb-options=disable_auto_compactions=true,compression=kNoCompression,"
    "level_compaction_dynamic_level_bytes=true"
)
"""Disables RocksDB's compaction for offline tasks.

After such a task, ceph-mon exits without closing its store, and crashes if a compaction is running.
"""
_USER = "ceph"
_TIME_FORMAT = "%Y-%m-%dT%H:%M:%S.%f%z"
_BARE_ADDRESS = re.compile(r"^(?:v\d:|any:)?\[?([^\[\]]+?)\]?:\d+(?:/\d+)?$")
_PRINTED_MON = re.compile(r"^(\d+): (\S+) mon\.([^;\n]+)", re.MULTILINE)  # `; crush_location {…}`
_PRINTED_FSID = re.compile(r"^fsid (\S+)$", re.MULTILINE)
_PRINTED_EPOCH = re.compile(r"^epoch (\d+)$", re.MULTILINE)


@dataclass(frozen=True)
class Member:
    name: str
    rank: int
    addrs: tuple[str, ...]
    location: str = ""

    @property
    def address(self) -> str:
        """Return the IP without port."""
        return ip_of(self.addrs[0]) if self.addrs else ""

    @property
    def vector(self) -> str:
        """Return all addresses of the mon in the syntax of `mon_host`."""
        return f"[{','.join(address.partition('/')[0] for address in self.addrs)}]"


@dataclass(frozen=True)
class MonView:
    """What one mon knows about its cluster.

    `epoch` is the monmap epoch: 0 if this mon was never in a quorum, -1 if unknown. `ciphers` has
    the cephx key types that the mons accept. It is empty if the Ceph release has only one type.
    """

    fsid: str = ""
    epoch: int = -1
    members: tuple[Member, ...] = ()
    state: str = ""
    quorum: tuple[int, ...] = ()
    modified: str = ""
    ciphers: tuple[str, ...] = ()
    tiebreaker: str = ""

    @property
    def leads(self) -> bool:
        return self.state == "leader" and bool(self.quorum)

    @property
    def follows(self) -> bool:
        return self.state == "peon" and bool(self.quorum)

    def age(self, now: datetime) -> float:
        """Return the seconds since the monmap last changed, or -1 if unknown."""
        try:
            changed = datetime.strptime(self.modified, _TIME_FORMAT)  # noqa: DTZ007 - it has a zone
        except ValueError:
            return -1.0
        return max(0.0, (now - changed).total_seconds())

    @property
    def quorum_names(self) -> list[str]:
        return [member.name for member in self.members if member.rank in self.quorum]


def ip_of(address: str) -> str:
    """Return only the IP of an address: v2:[fd00::1]:3300/0 becomes fd00::1."""
    match = _BARE_ADDRESS.match(address)
    return match.group(1) if match else address


def admin_socket_path(mon_id: str) -> Path:
    return layout.find_daemon("mon", mon_id).socket_folder / f"ceph-mon.{mon_id}.asok"


def read_from_socket(mon_id: str) -> MonView:
    """Read `mon_status` from a mon's admin socket. Raise CephError if the mon does not answer."""
    status = admin_socket.send_command(
        str(admin_socket_path(mon_id)), {"prefix": "mon_status"}, _SOCKET_TIMEOUT_SECONDS
    )
    try:
        return parse_status(status)
    except (AttributeError, TypeError, ValueError) as error:
        excerpt = f"{status!s:.200}"
        raise CephError(errno.EPROTO, f"odd mon_status: {excerpt}") from error


def parse_status(status: dict[str, Any]) -> MonView:
    monmap = status.get("monmap") or {}
    return MonView(
        fsid=str(monmap.get("fsid", "")),
        epoch=int(monmap.get("epoch", -1)),
        members=tuple(_member(mon) for mon in monmap.get("mons") or ()),
        state=str(status.get("state", "")),
        quorum=tuple(status.get("quorum") or ()),
        modified=str(monmap.get("modified", "")),
        ciphers=tuple(cephx_keys.accepted_types(monmap)),
        tiebreaker=str(monmap.get("tiebreaker_mon") or "") if monmap.get("stretch_mode") else "",
    )


def location_of(mon: dict[str, Any]) -> str:
    """Return the CRUSH location of a mon in the monmap, such as `zone=a`, or "".

    Ceph 20 prints a list of pairs. Older releases print a text such as `{zone=a}`.
    """
    location = mon.get("crush_location") or ""
    if isinstance(location, list):
        return ",".join(f"{pair['key']}={pair['val']}" for pair in location)
    return str(location).strip("{}")


def _member(mon: dict[str, Any]) -> Member:
    vector = (mon.get("public_addrs") or {}).get("addrvec") or ()
    addrs = tuple(
        f"{addr.get('type')}:{addr.get('addr')}/{addr.get('nonce', 0)}" for addr in vector
    )
    legacy_address = mon.get("public_addr") or mon.get("addr")
    if not addrs and legacy_address:
        addrs = (str(legacy_address),)
    return Member(
        name=str(mon.get("name", "")),
        rank=int(mon.get("rank", -1)),
        addrs=addrs,
        location=location_of(mon),
    )


def read_from_store(mon_id: str) -> MonView:
    """Read the monmap from a stopped mon's store. Raise CephError if this fails."""
    try:
        user, group = host_image.uid_gid_for_file(_USER, layout.find_daemon("mon", mon_id).folder)
    except KeyError as error:
        raise CephError(errno.ENOENT, f"no user {_USER} on this host") from error
    mon_paths = layout.find_daemon("mon", mon_id)
    # The state file about the host's Ceph image. It has `packages` if the host returns to packages.
    if image_state := host_image.read_state_file():
        has_other_owner = mon_paths.folder.stat().st_uid != user
        is_leaving_container = mon_paths.is_container and image_state.get("packages")
        if has_other_owner or is_leaving_container:
            # The mon is moving into or out of a container. Its next start completes that.
            return MonView()
    folder = Path(tempfile.mkdtemp(prefix="ceph-monmap-"))
    try:
        shutil.chown(folder, user, group)
        _extract(mon_id, folder / "monmap")
        return parse_monmaptool_output(
            _tool_output(["monmaptool", "--print", str(folder / "monmap")])
        )
    finally:
        shutil.rmtree(folder, ignore_errors=True)


def _extract(mon_id: str, target: Path) -> None:
    """Write the monmap of a stopped mon to the file `target`. Raise CephError if that fails."""
    mon_paths = layout.find_daemon("mon", mon_id)
    uid, gid = host_image.uid_gid_for_file(_USER, mon_paths.folder)
    # With an image, pass numbers, because the name `ceph` may stand for another user there.
    user, group = (str(uid), str(gid)) if host_image.name() else (_USER, _USER)
    arguments = ["--id", mon_id, "--setuser", user, "--setgroup", group]
    if mon_paths.fsid:  # a container's data is not at the default path
        arguments.append(f"--mon-data={mon_paths.folder}")
    quiet = ["--log-to-file=false", "--log-to-stderr=false", "--mon-cluster-log-to-file=false"]
    # Without this option, ceph-mon may exit on a busy host before it has printed its error.
    flush = "--log-flush-on-exit=true"
    command = [
        "ceph-mon",
        *arguments,
        *quiet,
        flush,
        NO_COMPACTION,
        "--extract-monmap",
        str(target),
    ]
    code, out, errors = _run_tool(command)
    if code:
        error_number, cause = store_problem.explain_failure(
            errors or out or f"exit code {code}", str(mon_paths.folder)
        )
        raise CephError(error_number, cause)


def _run_tool(command: list[str]) -> tuple[int, str, str]:
    try:
        return child.run_with_timeout(command, _EXTRACT_SECONDS)
    except (OSError, child.ChildGoneError) as error:
        raise CephError(errno.EIO, f"{command[0]}: {error}") from error


def _tool_output(command: list[str]) -> str:
    code, out, errors = _run_tool(command)
    if code:
        reason = (errors or out).strip()[-500:]
        raise CephError(errno.EIO, f"{command[0]} failed ({code}): {reason}")
    return out


def parse_monmaptool_output(text: str) -> MonView:
    """Read the output of `monmaptool --print`."""
    fsid = _PRINTED_FSID.search(text)
    epoch = _PRINTED_EPOCH.search(text)
    return MonView(
        fsid=fsid.group(1) if fsid else "",
        epoch=int(epoch.group(1)) if epoch else -1,
        members=tuple(
            Member(name=name, rank=int(rank), addrs=tuple(addrs.strip("[]").split(",")))
            for rank, addrs, name in _PRINTED_MON.findall(text)
        ),
    )
