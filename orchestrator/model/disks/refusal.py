"""Reads and writes `status.storage.restartsRefusedSince`.

The field holds the time when Ceph began to refuse all OSD restarts. A later run uses the
field to compute how long the OSDs have waited for their restart.
"""

from collections.abc import Mapping
from datetime import datetime
from typing import Any

FIELD = "restartsRefusedSince"
"""The name of the field in `status.storage`."""


def read_refused_since(status: Mapping[str, Any]) -> datetime | None:
    """Return `status.storage.restartsRefusedSince`, or None if it is missing or invalid."""
    storage = status.get("storage")
    text = storage.get(FIELD) if isinstance(storage, Mapping) else None
    try:
        found = datetime.fromisoformat(str(text))
    except ValueError:
        return None
    return found if found.tzinfo else None


def with_refused_since(status: Mapping[str, Any], since: datetime | None) -> dict[str, Any]:
    """Return the status with `storage.restartsRefusedSince` set. None removes the field."""
    storage = status.get("storage")
    before = dict(storage) if isinstance(storage, Mapping) else {}
    others = {name: value for name, value in before.items() if name != FIELD}
    own = {FIELD: since.strftime("%Y-%m-%dT%H:%M:%SZ")} if since else {}
    after = {**others, **own}
    return dict(status) if after == before else {**status, "storage": after}
