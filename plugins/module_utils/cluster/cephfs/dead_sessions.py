"""Evicts the stale MDS sessions of NFS servers that no longer run.

Ganesha leaves its sessions open when it stops, and closes them when it restarts under the same
name. If no server reuses the name, access to the files that it had open hangs for five minutes. A
session contains only a hash of the name, so we detect stale sessions through the mons: every
running client is connected to a mon.
"""

from __future__ import annotations

import errno
import json
import time
from functools import partial
from typing import TYPE_CHECKING, Any

from ...ceph.ceph_client import CephError, decode_output

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator

    from ...ceph.ceph_client import CephClient

_HUNT_SECONDS = 3
"""How long a client looks for another mon: `mon_client_hunt_interval`."""
_MIN_QUORUM_AGE_SECONDS = 45
"""After an outage of the mons, a client can pause for 30 seconds before it tries again."""


def evict(client: CephClient, clusters: Collection[str], *, check: bool) -> list[str]:
    """Evict the dead sessions of these NFS clusters, and return the commands."""
    mds_by_session = dict(_sessions(client, clusters))
    commands = []
    for session_id in sorted(_disconnected_clients(client, set(mds_by_session))):
        if not check:
            _tell_mds(
                client, mds_by_session[session_id], "client evict", filters=[f"id={session_id}"]
            )
        commands.append(f"tell {mds_by_session[session_id]} client evict id={session_id}")
    return commands


def _sessions(client: CephClient, clusters: Collection[str]) -> Iterator[tuple[int, str]]:
    """Yield the id and the MDS of each Ganesha session. Evicting at rank 0 affects all ranks."""
    user_prefixes = tuple(f"nfs.{name}." for name in clusters)
    for filesystem in client.command("fs dump")["filesystems"]:
        # `ranks` has the rank and the state of each MDS. Only an active rank 0 is asked.
        ranks = {(mds["rank"], mds["state"]) for mds in filesystem["mdsmap"]["info"].values()}
        mds = f"mds.{filesystem['mdsmap']['fs_name']}:0"
        if (0, "up:active") not in ranks:
            continue
        for session in _tell_mds(client, mds, "session ls"):
            metadata = session.get("client_metadata", {})
            is_ganesha = metadata.get("uuid", "").startswith("ganesha-")
            if is_ganesha and metadata.get("entity_id", "").startswith(user_prefixes):
                yield session["id"], mds


def _disconnected_clients(client: CephClient, ids: set[int]) -> set[int]:
    """Return those of the client `ids` that are connected to no mon.

    Check twice, because a client that moves to another mon is briefly connected to none.
    """
    quorum = client.command("quorum_status")
    mons = quorum["quorum_names"]
    missing = ids - _connected(client, mons) if ids else set()
    if not missing:
        return set()
    if len(mons) < len(quorum["monmap"]["mons"]):
        # The missing clients could be connected to that mon.
        raise CephError(errno.EAGAIN, "a mon is out of quorum")
    # Give a running client the time to reconnect, which takes longer if the quorum is new.
    time.sleep(max(_HUNT_SECONDS, _MIN_QUORUM_AGE_SECONDS - quorum["quorum_age"]))
    missing -= _connected(client, mons)
    if client.command("quorum_status")["election_epoch"] != quorum["election_epoch"]:
        raise CephError(errno.EAGAIN, "the mons have just held an election")
    return missing


def _connected(client: CephClient, mons: Collection[str]) -> set[int]:
    session_lists = (client.command("sessions", target=f"mon.{name}") for name in mons)
    return {session["global_id"] for sessions in session_lists for session in sessions}


def _tell_mds(client: CephClient, mds: str, prefix: str, **arguments: object) -> Any:  # noqa: ANN401 - JSON
    command = json.dumps({"prefix": prefix, "format": "json", **arguments})
    return client.call(partial(_send, rank=mds.removeprefix("mds."), command=command))


def _send(connection: Any, rank: str, command: str) -> Any:  # noqa: ANN401 - rados.Rados
    import cephfs  # noqa: PLC0415 - only in the child process

    libcephfs = cephfs.LibCephFS(rados_inst=connection)
    libcephfs.init()  # do not mount: a mount could hang until the dead session is gone
    try:
        code, output, message = libcephfs.mds_command(rank, command, b"")
    finally:
        libcephfs.shutdown()
    if code:
        raise OSError(abs(code), message)
    return decode_output(output)
