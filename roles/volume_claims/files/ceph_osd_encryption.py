"""Makes an encrypted OSD on claims, opens its volumes, or rotates its key.

At every moment the key in the store opens all volumes. So each action can be cut off anywhere.
"""

from __future__ import annotations

import argparse
import base64
import contextlib
import fcntl
import json
import os
import sys
import time
import uuid as uuids
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Any

import ceph_osd_luks as luks
import ceph_osd_on_claims as plain
from ceph_osd_https import StoreError
from ceph_osd_key_stores import Secrets, Store, store_for

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

KEY_BYTES = 32
LATE_WRITE_SECONDS = 120  # by default Kubernetes gives up a request after 60 s, Vault after 90 s
SUFFIXES = {"data": "block-dmcrypt", "metadata": "db-dmcrypt", "wal": "wal-dmcrypt"}


@dataclass(frozen=True)
class Volume:
    """One PVC of the OSD. Another container has copied the PVC's device node into `folder`."""

    role: str
    claim: str
    folder: Path

    @property
    def encrypted(self) -> str:
        return f"{self.opened}-tmp"

    @property
    def opened(self) -> Path:
        return self.folder / plain.FILES[self.role]

    @property
    def mapping(self) -> str:
        return f"{self.claim}-{SUFFIXES[self.role]}"

    def uuid(self, osd_uuid: str) -> str:
        """Return the uuid for this volume's LUKS header.

        If a header has this uuid, an earlier attempt to create the same OSD wrote it.
        """
        return str(uuids.uuid5(uuids.UUID(osd_uuid), self.role))


def new_key() -> str:
    return base64.b64encode(os.urandom(KEY_BYTES)).decode()


def save(store: Store, key: str) -> str:
    store.write(key)
    if store.read() != key:
        raise StoreError("the key store does not give back the key that it has just got")
    return key


def required_key(store: Store) -> str:
    if key := store.read():
        return key
    raise StoreError("the key store has no key for this OSD; restore the key from a backup")


def encrypt(volumes: Sequence[Volume], store: Store, fsid: str, uuid: str) -> str:
    """Format each volume with LUKS, unless the stored key already opens it. Return the key."""
    key = store.read()
    ours = [one for one in volumes if luks.is_ours(one.encrypted, one.uuid(uuid), fsid)]
    done = [one for one in ours if key and luks.slot_of(one.encrypted, key) is not None]
    if len(done) < len(volumes):
        plain.require_blank({one.role: one.encrypted for one in volumes if one not in ours}, uuid)
        key = key or save(store, new_key())
    for one in (one for one in volumes if one not in done):
        plain.clear_attempt(one.encrypted)
        luks.format_volume(one.encrypted, key, uuid=one.uuid(uuid), fsid=fsid, claim=one.claim)
    return key


def prepare(volumes: Sequence[Volume], store: Store, osd: Mapping[str, str]) -> dict[str, Any]:
    key = encrypt(volumes, store, osd["fsid"], osd["uuid"])
    with contextlib.ExitStack() as afterwards:
        for one in volumes:
            afterwards.callback(luks.close, one.mapping)
            luks.open_as(one.encrypted, key, one.mapping, one.opened)
        opened = {one.role: str(one.opened) for one in volumes}
        return plain.prepare(opened, osd["fsid"], osd["uuid"], osd["device_class"], encrypted=True)


def open_all(volumes: Sequence[Volume], store: Store) -> None:
    key = required_key(store)
    for one in volumes:
        luks.open_as(one.encrypted, key, one.mapping, one.opened)


def rotate(volumes: Sequence[Volume], store: Store) -> None:
    """Add a new key to all volumes, save it in the key store, and then remove the old key."""
    with Path(volumes[0].folder, "key-rotation.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)  # two rotations could remove each other's new key
        if any(luks.has_two_keys(one.encrypted) for one in volumes):
            # An earlier rotation was interrupted. Wait, because its write to the key store may
            # still complete.
            time.sleep(LATE_WRITE_SECONDS)
        old, new = required_key(store), new_key()
        for one in volumes:
            luks.keep_only(one.encrypted, old)
            luks.add_key(one.encrypted, old, new)
        save(store, new)
        for one in volumes:
            luks.keep_only(one.encrypted, new)


def act(wanted: argparse.Namespace) -> None:
    claims = {role: claim for role in plain.FILES if (claim := getattr(wanted, role))}
    volumes = [Volume(role, claim, wanted.folder) for role, claim in claims.items()]
    store = store_for(Secrets(), wanted.data, wanted.key_store)
    if wanted.action == "prepare":
        plain.report(lambda: prepare(volumes, store, vars(wanted)))
    elif wanted.action == "open":
        open_all(volumes, store)
    else:
        rotate(volumes, store)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("action", choices=("prepare", "open", "rotate"))
    parser.add_argument("--folder", type=Path, required=True)
    parser.add_argument("--key-store", type=json.loads, required=True)
    for option in ("fsid", "uuid", "device-class", *plain.FILES):
        parser.add_argument(f"--{option}", default="", required=option == "data")
    try:
        act(parser.parse_args())
    except (StoreError, luks.LuksError) as error:
        sys.exit(str(error))
