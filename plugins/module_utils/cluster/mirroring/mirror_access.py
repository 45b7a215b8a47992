"""Connects to this cluster and to its mirror peers with Ceph's Python bindings.

The bindings may hang, so connect only in a child process. An `access` is a dict with a peer's
credentials: `user`, `key`, `mon_host` and optionally `fsid`.
"""

from __future__ import annotations

import importlib
import json
import os
from contextlib import contextmanager
from typing import TYPE_CHECKING, Any

from ...common import bindings, child
from ...common.managed_file import HostError
from ...shared import redact
from .. import cluster
from . import mirror_tokens

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator, Mapping

UNREACHABLE, REFUSED, MISSING = "unreachable", "refused", "missing"
_AS_ROOT = {"client_mount_uid": "0", "client_mount_gid": "0", "client_check_pool_perm": "false"}


class PeerError(HostError):
    """The peer cannot be used. `code` is UNREACHABLE, REFUSED or MISSING."""

    def __init__(self, code: str, message: str) -> None:
        super().__init__(redact.redact(message))
        self.code = code

    def __reduce__(self) -> tuple[type[PeerError], tuple[str, str]]:
        return PeerError, (self.code, str(self))


def import_binding(name: str) -> Any:  # noqa: ANN401 - the bindings have no types
    """Import and return one of Ceph's Python bindings: `rados`, `rbd` or `cephfs`."""
    try:
        return importlib.import_module(name)
    except ImportError:
        raise HostError(
            f"Python's binding of lib{name} is missing: install the package python3-{name}"
        ) from None


@contextmanager
def connect_locally() -> Iterator[Any]:
    rados = import_binding("rados")
    conf = os.environ.get("CEPH_CONF") or cluster.CONF
    try:
        with rados.Rados(name="client.admin", conffile=conf) as connection:
            yield connection
    except rados.Error as error:
        raise HostError(f"this cluster does not answer ({error})") from None


@contextmanager
def connect_to_peer(access: Mapping[str, str], knock_seconds: float = 3.0) -> Iterator[Any]:
    """Connect to a peer. Raise PeerError if it is unreachable or refuses the credentials.

    `knock_seconds` limits the first test, whether a mon accepts a TCP connection.
    """
    mons = access["mon_host"]
    if not mirror_tokens.is_reachable(mons, knock_seconds):
        text = f"no mon of the peer answers at {mons}. Check the peer, the network and the token"
        raise PeerError(UNREACHABLE, text)
    rados = import_binding("rados")
    remedy = "Copy the token again from the peer"
    settings = {"mon_host": mons, "key": access["key"]}
    try:
        with rados.Rados(name=access["user"], conf=settings) as connection:
            if access.get("fsid") not in (None, connection.get_fsid()):
                raise PeerError(REFUSED, f"another cluster answers at {mons}. {remedy}")
            yield connection
    except rados.Error as error:
        raise PeerError(REFUSED, f"the peer refuses the token ({error}). {remedy}") from None


@contextmanager
def mount_filesystem(connection: Any, filesystem: str) -> Iterator[Any]:  # noqa: ANN401 - no types
    cephfs = import_binding("cephfs")
    mount = cephfs.LibCephFS(rados_inst=connection)
    try:
        for option, value in _AS_ROOT.items():
            mount.conf_set(option, value)
        mount.init()
        mount.mount(filesystem_name=filesystem.encode())
        yield mount
    except cephfs.Error as error:
        raise HostError(f"the filesystem {filesystem} cannot be used ({error})") from None
    finally:
        mount.shutdown()


def require_peer_filesystem(connection: Any, name: str) -> dict[str, Any]:  # noqa: ANN401 - no types
    """Return the filesystem from the peer's `fs dump`. Raise PeerError if it cannot be mounted."""
    command = json.dumps({"prefix": "fs dump", "format": "json"})
    return_code, output, _message = connection.mon_command(command, b"")
    filesystems = [] if return_code else json.loads(output)["filesystems"]
    for filesystem in filesystems:
        if filesystem["mdsmap"]["fs_name"] == name:
            if not filesystem["mdsmap"]["up"]:
                raise PeerError(UNREACHABLE, f"the peer's filesystem {name} has no MDS. Start one")
            return dict(filesystem)
    text = f"the token opens no filesystem {name} at the peer. Create it there, with mirroring"
    raise PeerError(MISSING, text)


@contextmanager
def open_peer_pool(connection: Any, name: str) -> Iterator[Any]:  # noqa: ANN401 - no types
    """Open the peer's pool. Raise PeerError unless it is mirrored."""
    rbd = import_binding("rbd")
    if not connection.pool_exists(name):
        raise PeerError(MISSING, f"the peer has no pool {name}. It needs one with the same name")
    with connection.open_ioctx(name) as pool:
        try:
            if rbd.RBD().mirror_mode_get(pool) == rbd.RBD_MIRROR_MODE_DISABLED:
                raise PeerError(MISSING, f"the peer's pool {name} is not mirrored. Turn that on")
            yield pool
        except rbd.Error as error:
            raise PeerError(REFUSED, f"the token does not open the peer's pool ({error})") from None


def run_in_child(work: Callable[[], None], seconds: float = 60.0) -> None:
    """Run `work` in a child process, and raise HostError if it times out."""
    try:
        bindings.call(work, seconds)
    except (TimeoutError, child.ChildGoneError):
        raise HostError(f"the peer, or this cluster, did not answer in {seconds:g} s") from None
