"""Packs the mons' state into an encrypted archive. docs/backups.md describes the format.

Nothing is written to a disk before it is encrypted.
"""

from __future__ import annotations

import base64
import errno
import hashlib
import io
import json
import subprocess
import tarfile
import time
from typing import TYPE_CHECKING, Any

from ..ceph.ceph_client import CephError
from ..common import program
from ..common.managed_file import HostError
from ..shared.stored import PASSPHRASES, VOLATILE_KEYS
from . import locks, stored_requests

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from ..ceph.ceph_client import CephClient

FORMAT = 1
RECORD = "backup/last"
"""The config-key entry that describes the last backup, below `stored_requests.PREFIX`."""
_JSON_COMMANDS = {
    "users.json": "auth ls",
    "options.json": "config dump",
    "mons.json": "mon dump",
    "osds.json": "osd dump",
    "filesystems.json": "fs dump",
}
_NATIVE_FORMAT_COMMANDS = {
    "keyring": "auth export",
    "monmap": "mon getmap",
    "crushmap": "osd getcrushmap",
}
_EXCLUDED_PREFIXES = ("config-history/", locks.PREFIX)
_BINARY_PLACEHOLDER = "<<< binary blob of length "
"""What `config-key dump` shows for a value that is not printable ASCII, such as one with an é."""
_ENCRYPT_SECONDS = 60


def collect(
    client: CephClient, objects: Sequence[Mapping[str, Any]] = (), osds: Sequence[str] = ()
) -> tuple[dict[str, bytes], dict[str, Any]]:
    """Return the files of a backup, and a summary that contains no secrets.

    `objects` are the Kubernetes objects to include. `osds` are the uuids of the OSDs whose
    encryption keys are in these objects.
    """
    documents = {name: client.command(prefix) for name, prefix in _JSON_COMMANDS.items()}
    documents["modules.json"] = client.command("mgr dump")["modules"]
    texts, binaries = _config_keys(client)
    documents |= {"config-keys.json": texts, "config-keys.base64.json": binaries}
    if objects:
        documents["kubernetes.json"] = {"apiVersion": "v1", "kind": "List", "items": objects}
    mon_keyring = client.read_bytes("auth get", entity="mon.")
    # The passphrase of an encrypted OSD has a config-key that begins with `dm-crypt/osd/UUID/`.
    passphrases = (key for key in (*texts, *binaries) if key.startswith(PASSPHRASES))
    summary = {
        "format": FORMAT,
        "fsid": documents["mons.json"]["fsid"],
        "made": time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime()),
        "encryptedOsds": sorted({key.split("/")[2] for key in passphrases} | set(osds)),
        "digest": _digest(documents, mon_keyring),
    }
    files = {
        name: json.dumps(document, indent=1).encode()
        for name, document in {"backup.json": summary, **documents}.items()
    }
    files |= {name: client.read_bytes(prefix) for name, prefix in _NATIVE_FORMAT_COMMANDS.items()}
    return {**files, "mon.keyring": mon_keyring}, summary


def _digest(documents: Mapping[str, Any], mon_keyring: bytes) -> str:
    """Hash the parts of a backup that change only when the cluster's setup changes.

    `backup verify` compares this hash. The cephx keys salt it, so passwords cannot be guessed from
    it.
    """
    keys = documents["config-keys.json"] | documents["config-keys.base64.json"]
    layout_fields = ("fs_name", "metadata_pool", "data_pools", "max_mds")
    filesystems = documents["filesystems.json"]["filesystems"]
    objects = documents.get("kubernetes.json", {}).get("items", ())
    stable_content = (
        documents["users.json"],
        documents["mons.json"]["mons"],
        documents["modules.json"],
        {key: value for key, value in keys.items() if not key.startswith(VOLATILE_KEYS)},
        [(fs["id"], [fs["mdsmap"][field] for field in layout_fields]) for fs in filesystems],
        [(body["metadata"]["name"], body.get("data"), body.get("spec")) for body in objects],
    )
    return hashlib.sha256(
        mon_keyring + json.dumps(stable_content, sort_keys=True).encode()
    ).hexdigest()


def matches_last_backup(client: CephClient, summary: Mapping[str, Any]) -> bool:
    """Return whether the last backup that is recorded in the mons has the same content."""
    record_text = stored_requests.dump(client).get(stored_requests.PREFIX + RECORD, "")
    return summary["digest"] in record_text


def _config_keys(client: CephClient) -> tuple[dict[str, str], dict[str, str]]:
    """Return the config-keys with text values, and those with binary values in base64."""
    texts, binaries = {}, {}
    for key, value in client.command("config-key dump").items():
        if key.startswith(_EXCLUDED_PREFIXES):
            continue
        if not value.startswith(_BINARY_PLACEHOLDER):
            texts[key] = value
            continue
        try:
            binaries[key] = base64.b64encode(client.read_bytes("config-key get", key=key)).decode()
        except CephError as error:
            if error.errno != errno.ENOENT:  # it was removed since the dump
                raise
    return texts, binaries


def pack(files: Mapping[str, bytes]) -> bytes:
    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode="w:gz") as archive:
        for name, content in files.items():
            entry = tarfile.TarInfo(name)
            entry.size = len(content)
            entry.mode = 0o600
            entry.mtime = int(time.time())
            archive.addfile(entry, io.BytesIO(content))
    return packed.getvalue()


def unpack_base64(text: str) -> dict[str, bytes]:
    """Return the files of a decrypted archive, which is given in base64."""
    files = {}
    with tarfile.open(fileobj=io.BytesIO(base64.b64decode(text))) as archive:
        for member in archive:
            if file := archive.extractfile(member):
                files[member.name] = file.read()
    return files


def encrypt(archive: bytes, recipients: Sequence[str]) -> str:
    program.require(["age"])
    try:
        result = subprocess.run(
            ["age", "--encrypt", "--armor", *(f"--recipient={key}" for key in recipients)],
            input=archive,
            capture_output=True,
            env=program.environment_with({}),
            timeout=_ENCRYPT_SECONDS,
            check=False,
        )
    except subprocess.TimeoutExpired:
        raise HostError(f"age: not finished after {_ENCRYPT_SECONDS} s") from None
    if result.returncode:
        stderr = result.stderr.decode("utf-8", "replace").partition("\n")[0]
        raise HostError(stderr or f"age: rc {result.returncode}")
    return result.stdout.decode("ascii")
