"""Rotates the keys of Ceph users, and records the progress in the config-key store.

A new key is first "pending": Ceph accepts both the old key and the new key. The old key becomes
invalid when the new key is committed, or a few seconds after the new key is first used.

Terms:
- generation: the number of a rotation
- group: a set of users, such as all OSDs

Entries in the config-key store, which the module `stored_requests` reads and writes:
- `keys/osd/osd.3`: the progress of one user. During the rotation, its field `oldKey` has a
  digest of the old key. This digest shows later whether the key has changed.
- `keys/osd`: written when all users of the group have new keys. The entries of the single
  users are then deleted.
"""

from __future__ import annotations

import errno
import re
import subprocess
from typing import TYPE_CHECKING, Any

from ..ceph import cephx_keys, owned
from ..ceph.ceph_client import CephClient, CephError
from ..common import program
from . import stored_requests

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

_TELL_SECONDS = 60.0
_FIRST_RELEASE = 18
"""The first Ceph release in which a running daemon can accept a new key."""


def begin(client: CephClient, group: str, users: Sequence[str], generation: int) -> dict[str, str]:
    """Start the rotation: create a pending key for each user. Return the new keys by user.

    Repeated calls with the same `generation` return the same keys.
    """
    records = stored_requests.read_all(client)
    keys = {}
    for user in users:
        name = f"keys/{group}/{user}"
        key = active_key(client, user)
        record = records.get(name, {})
        if record.get("keyGeneration") != generation:
            record = {"keyGeneration": generation, "oldKey": owned.digest(key)}
            stored_requests.put(client, name, record)
        # If the active key has changed, an earlier run has committed the new key already.
        is_old = record.get("oldKey") == owned.digest(key)
        keys[user] = _pending_key(client, user) if is_old else key
    return keys


def commit(client: CephClient, user: str, *, live: bool) -> None:
    """Make the user's pending key the active key. The old key becomes invalid.

    If `live` is true, first send the new key to the user's running daemon.
    """
    if live:
        auth_entry = client.command("auth get", entity=user)[0]
        _send_key_to_daemon(user, str(auth_entry.get("pending_key") or auth_entry["key"]))
    client.command("auth commit-pending", entity=user)


def send_active_key(client: CephClient, daemon: str) -> None:
    """Read a daemon's active key from Ceph's auth database, and send it to the running daemon.

    Do nothing on releases older than Ceph 18. There, a daemon must restart to use a new key.
    """
    if int(_monmap(client)["min_mon_release"]) >= _FIRST_RELEASE:
        _send_key_to_daemon(daemon, active_key(client, daemon))


def record_done(client: CephClient, group: str, name: str, generation: int) -> None:
    stored_requests.put(client, f"keys/{group}/{name}", {"keyGeneration": generation})


def record_hosts(client: CephClient, group: str, user: str, hosts: Sequence[str]) -> None:
    """Record which hosts already have the user's new key.

    Use this if some hosts are unreachable. The user's key rotation stays unfinished.
    """
    name = f"keys/{group}/{user}"
    stored_requests.put(
        client, name, {**stored_requests.read_all(client)[name], "hosts": list(hosts)}
    )


def finish_groups(client: CephClient, groups: Mapping[str, Sequence[str]], generation: int) -> None:
    """Mark the key rotation as complete for each group whose Ceph users all have new keys.

    Such a group gets one config-key entry, and the entries of its users are deleted.

    - `groups`: the Ceph users of each group, such as `{"osd": ["osd.0", "osd.1"]}`
    - `generation`: the number of the rotation
    """
    records = stored_requests.read_all(client)
    for group, users in groups.items():
        prefix = f"keys/{group}/"
        if all(_is_done(records.get(prefix + user, {}), generation) for user in users):
            key = active_key(client, users[0]) if users else ""
            stored_requests.put(client, f"keys/{group}", _status(client, generation, key))
            for record_name in records:
                if record_name.startswith(prefix):
                    stored_requests.remove(client, record_name)


def prefer_type(client: CephClient, key_type: str) -> None:
    """Make `key_type` the default type for new cephx keys.

    A key rotation needs this, because Ceph always creates a pending key with the default type.
    """
    preferred = _monmap(client).get("auth_preferred_cipher")
    if preferred and preferred["name"] != key_type:
        client.command("mon set", name="auth_preferred_cipher", value=key_type)


def client_needs_rotation(client: CephClient, user: str, generation: int) -> bool:
    return not _is_done(stored_requests.read_all(client).get(f"keys/client/{user}", {}), generation)


def rotate_client(client: CephClient, user: str, key_type: str) -> None:
    """Replace the key of an application's Ceph user. The old key stops working immediately.

    If `key_type` is "", the new key has the same type as the old key.
    """
    # Releases with several key types use `auth rotate`. On the others, commit a pending key.
    if cephx_keys.accepted_types(_monmap(client)):
        wanted = key_type or cephx_keys.type_of(active_key(client, user))
        cephx_keys.retry_while_type_refused(
            lambda: client.command("auth rotate", entity=user, key_type=wanted)
        )
    else:
        _pending_key(client, user)
        commit(client, user, live=False)


def record_client(client: CephClient, user: str, generation: int) -> None:
    status = _status(client, generation, active_key(client, user))
    stored_requests.put(client, f"keys/client/{user}", status)


def _is_done(record: Mapping[str, Any], generation: int) -> bool:
    return "oldKey" not in record and record.get("keyGeneration", 0) >= generation


def _status(client: CephClient, generation: int, key: str) -> dict[str, Any]:
    """Return a key's generation number, Ceph version and type, named as in Rook's status."""
    version_text = str(client.command("version")["version"])
    version = re.search(r"(?<!\d)(\d+\.\d+\.\d+)(?:-(\d+))?", version_text)
    fields = {
        "keyGeneration": generation,
        "keyCephVersion": f"{version[1]}-{version[2] or 0}" if version else "",
        "keyType": cephx_keys.type_of(key),
    }
    return {name: value for name, value in fields.items() if value}


def _monmap(client: CephClient) -> dict[str, Any]:
    return dict(client.command("quorum_status")["monmap"])


def active_key(client: CephClient, user: str) -> str:
    return str(client.command("auth get", entity=user)[0]["key"])


def _pending_key(client: CephClient, user: str) -> str:
    cephx_keys.retry_while_type_refused(
        lambda: client.command("auth get-or-create-pending", entity=user)
    )
    # Read the key separately, because the answer to the command above can be empty.
    key = client.command("auth get", entity=user)[0].get("pending_key")
    if not key:
        raise CephError(errno.EAGAIN, f"{user} was changed at the same time; run again")
    return str(key)


def _send_key_to_daemon(daemon: str, key: str) -> None:
    if daemon.startswith("osd."):
        # Also update the key in the BlueStore label, from which the OSD is activated.
        _tell(daemon, "rotate-stored-key", key)
    _tell(daemon, "rotate-key", key)


def _tell(daemon: str, command: str, key: str) -> None:
    """Send a key to a running daemon with `ceph tell`. Raise CephError if that fails.

    The command requests an encrypted connection, which is not Ceph's default.
    """
    argv = ["ceph", "--ms-client-mode=secure", "tell", daemon, command, "-i", "-"]
    try:
        result = subprocess.run(
            argv,
            input=key,
            text=True,
            capture_output=True,
            timeout=_TELL_SECONDS,
            check=False,
            **program.start_options("ceph"),
        )
    except (OSError, subprocess.TimeoutExpired) as error:
        raise CephError(errno.EIO, f"{daemon} did not take its new key: {error}") from error
    if result.returncode:
        raise CephError(errno.EIO, f"{daemon} did not take its new key: {result.stderr}")
