"""Builds the files that a daemon gets from secrets, such as a certificate or a Vault token.

The files are stored in the daemon's data folder, so they are removed with the daemon. A file that
needs another path is mounted there only for this daemon. So the gateways of two stores on one host
can each have their own `/var/rgw/ldap`.

`entry` is the daemon's description in the Ansible module's arguments. `entry["given_files"]` says
which key of which secret each file gets, as in `{"certificate": {"name": "tls", "key": "cert"}}`.
A file name with a slash is the path at which the daemon must see the file. `entry["mounts"]` maps
further paths of the daemon to paths of the host.
"""

from __future__ import annotations

import hashlib
import os
import ssl
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..common.managed_file import HostError, ManagedFile

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

_PREFIX = "given-"


def _path(entry: Mapping[str, Any], name: str) -> str:
    file_name = hashlib.sha256(name.encode()).hexdigest()[:16] if "/" in name else name
    return f"{entry['data_dir']}/{_PREFIX}{file_name}"


def certificate_path(data_dir: Path) -> Path:
    return data_dir / f"{_PREFIX}certificate"


def mounts(entry: Mapping[str, Any]) -> dict[str, str]:
    """Map each path that the daemon sees to the host's path that is mounted there."""
    secret_files = {
        name: _path(entry, name) for name in entry.get("given_files") or () if "/" in name
    }
    return {**secret_files, **(entry.get("mounts") or {})}


def files(entry: Mapping[str, Any], secrets: Mapping[str, Any]) -> list[ManagedFile]:
    """Return the daemon's files from secrets. Raise HostError if any is missing or invalid."""
    texts = {
        name: (secrets.get(source["name"]) or {}).get(source["key"])
        for name, source in entry["given_files"].items()
    }
    if problem := next(_problems(entry, texts), ""):
        raise HostError(f"{entry['type']}.{entry['id']} was left as it is: {problem}")
    return [
        ManagedFile(_path(entry, name), str(text), 0o400, entry["owner"], secret=True)
        for name, text in texts.items()
    ]


def _problems(entry: Mapping[str, Any], texts: Mapping[str, Any]) -> Iterator[str]:
    yield from (f"ceph_secrets has no value for {name}" for name in texts if texts[name] is None)
    for path in entry["mounts"].values():
        if not Path("/", path).exists():
            yield f"this host lacks {path}. Create it, or correct additionalVolumeMounts"
    if "certificate" in texts:
        problem = _tls_problem(texts["certificate"], texts.get("key", ""))
        if problem:
            yield f"{entry['given_files']['certificate']['name']} of ceph_secrets {problem}"
    if "cabundle" in texts and "BEGIN CERTIFICATE" not in texts["cabundle"]:
        yield f"{entry['given_files']['cabundle']['name']} of ceph_secrets has no certificate"


def _tls_problem(certificate: str, key: str) -> str:
    """Return why this host's OpenSSL refuses the certificate or its key, or ""."""
    with os.fdopen(os.memfd_create("certificate"), "w") as file:
        file.write(f"{certificate}\n{key}")
        file.flush()
        try:
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            context.load_cert_chain(f"/proc/self/fd/{file.fileno()}", password="")
        except ssl.SSLError as error:
            if str(error.reason).endswith(("_TOO_SMALL", "_TOO_WEAK")):
                return (
                    f"is too weak for this host's OpenSSL ({error.reason}); "
                    "use RSA with 2048 bits or more, and SHA-256"
                )
            return "needs a certificate and its key, as PEM without a password"
    return ""


def remove_unwanted(data_dir: str, wanted: Sequence[ManagedFile]) -> None:
    """Delete the daemon's files from secrets that are not in `wanted`."""
    for path in set(Path(data_dir).glob(f"{_PREFIX}*")) - {Path(file.path) for file in wanted}:
        path.unlink()
