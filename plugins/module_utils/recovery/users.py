"""Chooses the cephx users of a rebuilt mon store, from a backup and from the hosts' keyrings."""

from __future__ import annotations

import base64
import re
import struct
from contextlib import suppress
from fnmatch import fnmatchcase
from typing import TYPE_CHECKING, Any

from ..ceph import keyring

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator, Mapping

    User = Mapping[str, Any]

ESSENTIAL = ("mon.", "client.admin")
_CAPS = {
    "mon.": {"mon": "allow *"},
    "client.admin": dict.fromkeys(("mds", "mgr", "mon", "osd"), "allow *"),
    "osd.*": {"mgr": "allow profile osd", "mon": "allow profile osd", "osd": "allow *"},
    "mgr.*": {"mds": "allow *", "mon": "allow profile mgr", "osd": "allow *"},
    "mds.*": {"mds": "allow", "mon": "allow profile mds", "osd": "allow *"},
    "client.rgw.*": {"mon": "allow rw", "osd": "allow rwx"},
    "client.crash": {"mgr": "allow rw", "mon": "allow profile crash"},
    "client.crash.*": {"mgr": "profile crash", "mon": "profile crash"},
    "client.csi-rbd-node*": {"mgr": "allow rw", "mon": "profile rbd", "osd": "profile rbd"},
    "client.csi-rbd-provisioner*": {
        "mgr": "allow rw",
        "mon": "profile rbd, allow command 'osd blocklist'",
        "osd": "profile rbd",
    },
    "client.csi-cephfs-node*": {
        "mds": "allow rw",
        "mgr": "allow rw",
        "mon": "allow r",
        "osd": "allow rwx tag cephfs metadata=*, allow rw tag cephfs data=*",
    },
    "client.csi-cephfs-provisioner*": {
        "mds": "allow *",
        "mgr": "allow rw",
        "mon": "allow r, allow command 'osd blocklist'",
        "osd": "allow rw tag cephfs metadata=*",
    },
}
"""The default caps for each name pattern. They are needed because daemon keyrings have no caps.

Daemons of other types get new users in the next run.
"""
_SECTION = re.compile(r"^[ \t]*\[([^]\n]+)\]", re.MULTILINE)
_CAP = re.compile(r'^[ \t]*caps (\w+) ?= ?"(.*)"', re.MULTILINE)


def parse(text: str) -> Iterator[dict[str, Any]]:
    """Yield the users of a keyring, as `ceph auth ls` has them."""
    parts = _SECTION.split(text)
    for entity, lines in zip(parts[1::2], parts[2::2]):
        key = keyring.key_of(f"[{entity}]{lines}", entity)
        if _creation_time(key):
            caps = {name: cap.replace('\\"', '"') for name, cap in _CAP.findall(lines)}
            yield {"entity": entity, "key": key, "caps": caps}


def choose(
    saved: Iterable[User],
    on_hosts: Iterable[User],
    wanted_caps: Mapping[str, Mapping[str, str]],
    needed: Iterable[str] = (),
) -> dict[str, User]:
    """Return each user with its newest key. Skip users whose caps are unknown.

    Missing users that are `needed` or `ESSENTIAL` are created with a new key.
    """
    saved, on_hosts = list(saved), list(on_hosts)
    known_caps = {user["entity"]: user["caps"] for user in (*on_hosts, *saved) if user["caps"]}
    chosen: dict[str, User] = {}
    for user in sorted((*saved, *on_hosts), key=lambda user: _creation_time(user["key"])):
        entity = user["entity"]
        if caps := wanted_caps.get(entity) or known_caps.get(entity) or _usual_caps(entity):
            chosen[entity] = {"entity": entity, "key": user["key"], "caps": caps}
    for entity in {*ESSENTIAL, *needed} - chosen.keys():
        chosen[entity] = {"entity": entity, "key": keyring.new_key(), "caps": _usual_caps(entity)}
    return chosen


def render(users: Iterable[User]) -> str:
    return "".join(keyring.render(user["entity"], user["key"], user["caps"]) for user in users)


def _usual_caps(entity: str) -> Mapping[str, str]:
    return next((caps for pattern, caps in _CAPS.items() if fnmatchcase(entity, pattern)), {})


def _creation_time(key: str) -> tuple[int, ...]:
    """Return when a cephx key was created, or () if it is malformed.

    A key begins with its type, followed by its creation time in seconds and nanoseconds.
    """
    with suppress(ValueError, struct.error):
        return struct.unpack_from("<II", base64.b64decode(key, validate=True), 2)
    return ()
