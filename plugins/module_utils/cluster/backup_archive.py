"""Packs what only the mons know into an encrypted archive. docs/backups.md has the format.

Nothing is written to a disk before it is encrypted.
"""

from __future__ import annotations

import base64
import errno
import io
import json
import subprocess
import tarfile
import time
from typing import TYPE_CHECKING, Any

from ..ceph.ceph_client import CephError
from ..common import program
from ..common.managed_file import HostError
from . import locks

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from ..ceph.ceph_client import CephClient

FORMAT = 1
_AS_JSON = {
    "users.json": "auth ls",
    "options.json": "config dump",
    "mons.json": "mon dump",
    "osds.json": "osd dump",
    "filesystems.json": "fs dump",
}
_AS_CEPH_READS_THEM = {
    "keyring": "auth export",
    "monmap": "mon getmap",
    "crushmap": "osd getcrushmap",
}
_LEFT_OUT = ("config-history/", locks.PREFIX)
_BINARY = "<<< binary blob of length "
"""What `config-key dump` shows for a value that is not printable ASCII, such as one with an é."""
_PASSPHRASES = "dm-crypt/osd/"
_AGE_SECONDS = 60


def collect(client: CephClient) -> tuple[dict[str, bytes], dict[str, Any]]:
    """Return the files of a backup, and a summary that has no secret."""
    documents = {name: client.command(prefix) for name, prefix in _AS_JSON.items()}
    documents["modules.json"] = client.command("mgr dump")["modules"]
    texts, binaries = _config_keys(client)
    documents |= {"config-keys.json": texts, "config-keys.base64.json": binaries}
    passphrases = (key for key in (*texts, *binaries) if key.startswith(_PASSPHRASES))
    summary = {
        "format": FORMAT,
        "fsid": documents["mons.json"]["fsid"],
        "made": time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime()),
        "encryptedOsds": sorted({key.split("/")[2] for key in passphrases}),
    }
    files = {
        name: json.dumps(document, indent=1).encode()
        for name, document in {"backup.json": summary, **documents}.items()
    }
    files |= {name: client.read_bytes(prefix) for name, prefix in _AS_CEPH_READS_THEM.items()}
    files["mon.keyring"] = client.read_bytes("auth get", entity="mon.")
    return files, summary


def _config_keys(client: CephClient) -> tuple[dict[str, str], dict[str, str]]:
    texts, binaries = {}, {}
    for key, value in client.command("config-key dump").items():
        if key.startswith(_LEFT_OUT):
            continue
        if not value.startswith(_BINARY):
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
            entry.size, entry.mode, entry.mtime = len(content), 0o600, int(time.time())
            archive.addfile(entry, io.BytesIO(content))
    return packed.getvalue()


def from_text(text: str) -> dict[str, bytes]:
    """Return the files of a decrypted archive, which is given in base64."""
    with tarfile.open(fileobj=io.BytesIO(base64.b64decode(text))) as archive:
        return {one.name: file.read() for one in archive if (file := archive.extractfile(one))}


def encrypt(archive: bytes, recipients: Sequence[str]) -> str:
    program.require(["age"])
    try:
        done = subprocess.run(
            ["age", "--encrypt", "--armor", *(f"--recipient={key}" for key in recipients)],
            input=archive,
            capture_output=True,
            env=program.environment_with({}),
            timeout=_AGE_SECONDS,
            check=False,
        )
    except subprocess.TimeoutExpired:
        raise HostError(f"age: not finished after {_AGE_SECONDS} s") from None
    if done.returncode:
        said = done.stderr.decode("utf-8", "replace").partition("\n")[0]
        raise HostError(said or f"age: rc {done.returncode}")
    return done.stdout.decode("ascii")
