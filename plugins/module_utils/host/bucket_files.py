"""Writes and reports the environment files of bucket claims (ObjectBucketClaims on hosts).

An application reads the variables of its bucket claim from such a file. A `binding` is the stored
description of a claim's bucket and of the gateway that serves it.
"""

from __future__ import annotations

import shlex
import stat
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..ceph import owned
from ..common import managed_file

if TYPE_CHECKING:
    from collections.abc import Mapping

FOLDER = Path("/etc/ceph/buckets")
MODE = 0o600


def key_variables(access_key: str, secret_key: str) -> dict[str, str]:
    return {"AWS_ACCESS_KEY_ID": access_key, "AWS_SECRET_ACCESS_KEY": secret_key}


def public_variables(binding: Mapping[str, Any]) -> dict[str, str]:
    return {
        "BUCKET_HOST": binding["host"],
        "BUCKET_NAME": binding["bucket"],
        "BUCKET_PORT": binding["port"],
        "BUCKET_REGION": binding["region"],
        "BUCKET_SUBREGION": "",
    }


def digest(binding: Mapping[str, Any], access_key: str, secret_key: str) -> str:
    """Return the digest that a claim's environment file has with the given S3 keys."""
    return owned.digest(content(key_variables(access_key, secret_key) | public_variables(binding)))


def content(variables: Mapping[str, str]) -> str:
    """Format the variables as `NAME=value` lines.

    Both a shell and systemd's `EnvironmentFile` can read this format.
    """
    lines = (
        f"{name}={shlex.quote(value) if value else value}\n" for name, value in variables.items()
    )
    return "".join(sorted(lines))


def path_of(claim: str) -> Path:
    """Return the path of a bucket claim's file. Pass the claim as NAMESPACE/NAME."""
    namespace, __, name = claim.partition("/")
    if not namespace or not name or "/" in name or namespace.startswith("."):
        raise managed_file.HostError(f"{claim!r} must be NAMESPACE/NAME")
    return FOLDER / namespace / f"{name}.env"


def paths() -> list[Path]:
    return sorted(FOLDER.glob("*/*.env"))


def collect() -> dict[str, str]:
    """Return the digest of each bucket claim's environment file, by NAMESPACE/NAME.

    The digest is "" if the file cannot be read or if its mode is not 0600.
    """
    return {f"{path.parent.name}/{path.stem}": _digest(path) for path in paths()}


def _digest(path: Path) -> str:
    try:
        private = stat.S_IMODE(path.stat().st_mode) == MODE
        return owned.digest(managed_file.read(str(path))) if private else ""
    except OSError:
        return ""
