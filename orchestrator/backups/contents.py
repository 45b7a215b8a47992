"""Parses a decrypted backup (a tar.gz archive), and compares it with a newer backup."""

import base64
import io
import json
import tarfile
import zlib
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any

from orchestrator.backups import BackupError
from orchestrator.shared.stored import PASSPHRASES, VOLATILE_KEYS

FORMAT = 1
_REQUIRED_FILES = ("keyring", "mon.keyring", "monmap", "crushmap")
_OPTION_KEY_PREFIX = "config/"


@dataclass(frozen=True, slots=True, order=True)
class Item:
    """Something that can be restored from a backup, such as the user client.app."""

    kind: str
    name: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Backup:
    """A decrypted backup. It contains the secrets of the cluster."""

    fsid: str
    created_at: str
    items: Mapping[Item, object] = field(repr=False)
    files: Mapping[str, bytes] = field(repr=False)
    archive: bytes = field(repr=False)

    @property
    def as_text(self) -> str:
        return base64.b64encode(self.archive).decode()

    @property
    def epochs(self) -> tuple[int, int]:
        """The epochs of the monmap and the OSD map."""
        mons = json.loads(self.files["mons.json"])
        osds = json.loads(self.files["osds.json"])
        return int(mons["epoch"]), int(osds["epoch"])

    @property
    def passphrases(self) -> dict[str, str]:
        """The LUKS passphrases of the encrypted OSDs, by uuid."""
        keys = json.loads(self.files["config-keys.json"])
        # Such a key is `dm-crypt/osd/UUID/luks`.
        return {key.split("/")[2]: keys[key] for key in keys if key.startswith(PASSPHRASES)}


def read(archive: bytes) -> Backup:
    try:
        with tarfile.open(fileobj=io.BytesIO(archive), mode="r:gz") as tar:
            files = {}
            for member in tar:
                if file := tar.extractfile(member):
                    files[member.name] = file.read()
        summary = json.loads(files["backup.json"])
        if summary["format"] != FORMAT:
            raise BackupError(f"it has the format {summary['format']}; use a newer orchestrator")
        if missing := [name for name in _REQUIRED_FILES if not files.get(name)]:
            raise BackupError(f"it lacks {', '.join(missing)}")
        return Backup(
            fsid=summary["fsid"],
            created_at=summary["made"],
            items=dict(_items(files)),
            files=files,
            archive=archive,
        )
    except (tarfile.TarError, zlib.error, EOFError, OSError, LookupError, TypeError, ValueError):
        raise BackupError("it opens, but is not a whole backup of a cluster") from None


def differences(old: Backup, new: Backup) -> dict[Item, str]:
    """Return "new", "changed" or "removed" for each item that differs between the backups."""
    changes = {}
    for item in sorted({*old.items, *new.items}):
        if old.items.get(item) == new.items.get(item):
            continue
        if item not in old.items:
            changes[item] = "new"
        elif item in new.items:
            changes[item] = "changed"
        else:
            changes[item] = "removed"
    return changes


def _items(files: Mapping[str, bytes]) -> Iterator[tuple[Item, object]]:
    """Yield each item of a backup, with the value to compare.

    The OSD map and the CRUSH map are not compared, because the OSDs always store their newest
    versions.
    """
    parsed = {name: json.loads(text) for name, text in files.items() if name.endswith(".json")}
    yield Item("user", "mon."), files["mon.keyring"]
    for user in parsed["users.json"]["auth_dump"]:
        yield Item("user", user["entity"]), (user["key"], user.get("pending_key"), user["caps"])
    for mon in parsed["mons.json"]["mons"]:
        yield Item("mon", mon["name"]), (mon["public_addrs"], mon.get("crush_location"))
    for filesystem in parsed["filesystems.json"]["filesystems"]:
        mds = filesystem["mdsmap"]
        shape = filesystem["id"], mds["metadata_pool"], mds["data_pools"], mds["max_mds"]
        yield Item("filesystem", mds["fs_name"]), shape
    for module in parsed["modules.json"]:
        yield Item("module", module), True
    for body in parsed.get("kubernetes.json", {}).get("items", ()):
        yield Item(body["kind"], body["metadata"]["name"]), (body.get("data"), body.get("spec"))
    yield from _config_keys(parsed)


def _config_keys(parsed: Mapping[str, Any]) -> Iterator[tuple[Item, object]]:
    """Yield the config-key entries as OSD passphrases, Ceph options or plain entries.

    Entries that change all the time (`VOLATILE_KEYS`) are skipped.
    """
    osds = {osd["uuid"]: f"osd.{osd['osd']}" for osd in parsed["osds.json"]["osds"]}
    binaries = {
        key: base64.b64decode(text) for key, text in parsed["config-keys.base64.json"].items()
    }
    for key, value in (parsed["config-keys.json"] | binaries).items():
        if osd := osds.get(key.removeprefix(PASSPHRASES).removesuffix("/luks")):
            yield Item("passphrase", osd), value
        elif key.startswith(_OPTION_KEY_PREFIX):
            yield Item("option", key.removeprefix(_OPTION_KEY_PREFIX)), value
        elif not key.startswith(VOLATILE_KEYS):
            yield Item("config-key", key), value
