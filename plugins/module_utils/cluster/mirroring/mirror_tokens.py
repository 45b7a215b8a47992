"""Builds and parses the bootstrap tokens that make another cluster a mirror peer.

Ceph's own commands can build tokens too. But these commands take the mon addresses from
ceph.conf, which may be out of date.
"""

from __future__ import annotations

import base64
import errno
import json
import re
import socket
from concurrent.futures import ThreadPoolExecutor, as_completed
from contextlib import suppress
from typing import TYPE_CHECKING, Any

from ...ceph import cephx_keys
from ...ceph.ceph_client import CephError
from ...common.managed_file import HostError
from ...shared.stored import FS_MIRROR_USER, RBD_PEER_USER

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from ...ceph.ceph_client import CephClient

POOL_FIELDS = ("fsid", "client_id", "key", "mon_host")
FILESYSTEM_FIELDS = ("fsid", "filesystem", "user", "site_name", "key", "mon_host")
_POOL_CAPS = ["mon", "profile rbd-mirror-peer", "osd", "profile rbd"]
_ADDRESS = re.compile(r"(?:\[([0-9a-fA-F:.]+)\]|(?<!\d)(\d+\.\d+\.\d+\.\d+)):(\d+)")


def build(mon_dump: Mapping[str, Any], key: str, filesystem: str = "", namespace: str = "") -> str:
    """Build a bootstrap token for mirroring a filesystem, or for mirroring pools.

    If `filesystem` is "", the token is for pools, and all pools share it. The pool token also
    contains the Kubernetes `namespace` of the CephCluster, because Rook expects that field.
    """
    fsid = str(mon_dump["fsid"])
    mons = ",".join(sorted(_addresses(mon) for mon in mon_dump["mons"]))
    specific_fields = (
        {"filesystem": filesystem, "user": FS_MIRROR_USER, "site_name": fsid}
        if filesystem
        else {"client_id": RBD_PEER_USER.partition(".")[2], "namespace": namespace}
    )
    text = json.dumps(
        {"fsid": fsid, "key": key, "mon_host": mons, **specific_fields}, sort_keys=True
    )
    return base64.b64encode(text.encode()).decode()


def _addresses(mon: Mapping[str, Any]) -> str:
    listed = (f"{address['type']}:{address['addr']}" for address in mon["public_addrs"]["addrvec"])
    return f"[{','.join(listed)}]"


def read_local_token(client: CephClient, filesystem: str = "", namespace: str = "") -> str:
    """Return this cluster's bootstrap token, or "" if the token's Ceph user does not exist."""
    user = _find_user(client, FS_MIRROR_USER if filesystem else RBD_PEER_USER)
    return build(client.command("mon dump"), user["key"], filesystem, namespace) if user else ""


def parse(secret: str, token: str, fields: Sequence[str]) -> dict[str, str]:
    """Decode a peer's bootstrap token and return its fields.

    Raise HostError if the token is invalid. The error message names the Secret (`secret`) that the
    token came from, and does not contain the token.
    """
    with suppress(ValueError, TypeError, KeyError):
        decoded = json.loads(base64.b64decode(token))
        if all(decoded[name] and isinstance(decoded[name], str) for name in fields):
            return {name: decoded[name] for name in fields}
    kind = "filesystem" if "filesystem" in fields else "pool"
    raise HostError(f"the Secret {secret} has no token of a {kind}. Copy it again from the peer")


def is_reachable(mon_host: str, seconds: float) -> bool:
    """Return whether a mon of the peer accepts a TCP connection within `seconds`.

    This lets us fail early: Ceph's own commands wait five minutes for an unreachable peer.
    """
    endpoints = [(ipv6 or ipv4, int(port)) for ipv6, ipv4, port in _ADDRESS.findall(mon_host)]
    if not endpoints:
        return True  # only host names are given; let Ceph resolve them
    threads = ThreadPoolExecutor(len(endpoints))
    attempts = [threads.submit(_accepts, endpoint, seconds) for endpoint in endpoints]
    threads.shutdown(wait=False)
    return any(attempt.result() for attempt in as_completed(attempts))


def _accepts(endpoint: tuple[str, int], seconds: float) -> bool:
    with suppress(OSError, OverflowError), socket.create_connection(endpoint, seconds):
        return True
    return False


def lacks_pool_user(client: CephClient) -> bool:
    return _find_user(client, RBD_PEER_USER) is None


def create_pool_user(client: CephClient, key_type: str) -> None:
    """Create the Ceph user of pool peers. Ignore `key_type` if Ceph has only one type of key."""
    key_type_argument: dict[str, Any] = {}
    if key_type and cephx_keys.accepted_types(client.command("quorum_status")["monmap"]):
        key_type_argument["key_type"] = key_type
    cephx_keys.retry_while_type_refused(
        lambda: client.command(
            "auth get-or-create", entity=RBD_PEER_USER, caps=_POOL_CAPS, **key_type_argument
        )
    )


def lacks_filesystem_caps(client: CephClient, filesystem: str) -> bool:
    """Return whether the Ceph user for mirror peers lacks write access to the filesystem.

    Raise HostError if an application already has a user with this name. Otherwise, the bootstrap
    token would give the application's key to the peers.
    """
    user = _find_user(client, FS_MIRROR_USER)
    caps = [cap.strip() for cap in user["caps"].get("mds", "").split(",")] if user else []
    if not all(re.fullmatch(r"allow rwps fsname=\S+", cap) for cap in caps):
        raise HostError(
            f"the user {FS_MIRROR_USER} exists for another purpose, and the token would give its "
            "key to peers. Let its application use another user, and remove this one"
        )
    return f"allow rwps fsname={filesystem}" not in caps


def _find_user(client: CephClient, entity: str) -> dict[str, Any] | None:
    try:
        return dict(client.command("auth get", entity=entity)[0])
    except CephError as error:
        if error.errno == errno.ENOENT:
            return None
        raise
