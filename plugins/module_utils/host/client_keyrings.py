"""Records which keyrings we wrote for applications on a host.

Reports contain only digests of the keys.
"""

from __future__ import annotations

import json
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..ceph import owned
from ..common import managed_file
from ..conf import ceph_conf

if TYPE_CHECKING:
    from collections.abc import Iterable

RECORD = Path("/var/lib/ceph-orchestrator/keyrings.json")
"""The file that lists the paths of the keyrings we wrote. The keyrings may be in any folder."""


def recorded_paths() -> list[str]:
    """List the paths of the keyrings that we wrote.

    If the file with these paths is damaged, return []. The keyrings are then written again.
    """
    try:
        paths = json.loads(RECORD.read_bytes())
    except (OSError, ValueError):
        return []
    return [str(path) for path in paths] if isinstance(paths, list) else []


def record_paths(paths: Iterable[str]) -> None:
    """Record that we wrote the keyrings at `paths`."""
    known = recorded_paths()
    wanted = sorted({*known, *paths})
    if wanted != known:
        managed_file.write(managed_file.ManagedFile(str(RECORD), json.dumps(wanted), 0o600))


def collect() -> list[dict[str, Any]]:
    """List the keyring files that we wrote, with a digest of each key in them.

    If a file no longer exists, it is still listed, but without keys.
    """
    return [{"path": path, "keys": _keys(path)} for path in recorded_paths()]


def deletable_paths() -> list[str]:
    """List the keyrings that may be deleted: we wrote them, and each has exactly one key.

    A keyring with several keys is not listed, because it may have keys of another cluster.
    """
    return [path for path in recorded_paths() if len(_keys(path)) == 1]


def _keys(path: str) -> dict[str, str]:
    try:
        sections = ceph_conf.parse(managed_file.read(path))
    except OSError:
        return {}
    return {
        entity: owned.digest(options["key"])
        for entity, options in sections.items()
        if options.get("key")
    }
