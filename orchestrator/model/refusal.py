"""The note in the status that says since when Ceph has refused all restarts of OSDs.

A later run reads this note to know how long the OSDs have been waiting for their restart.
"""

from collections.abc import Mapping
from datetime import datetime
from typing import Any

FIELD = "restartsRefusedSince"
"""The name of the note in the section `storage` of the status."""


def noted(status: Mapping[str, Any]) -> datetime | None:
    """The time in the note. None if there is no note, or if it cannot be read."""
    storage = status.get("storage")
    text = storage.get(FIELD) if isinstance(storage, Mapping) else None
    try:
        found = datetime.fromisoformat(str(text))
    except ValueError:
        return None
    return found if found.tzinfo else None


def with_note(status: Mapping[str, Any], since: datetime | None) -> dict[str, Any]:
    """The status with `since` in the note, or without a note if `since` is None."""
    storage = status.get("storage")
    before = dict(storage) if isinstance(storage, Mapping) else {}
    others = {name: value for name, value in before.items() if name != FIELD}
    own = {FIELD: since.strftime("%Y-%m-%dT%H:%M:%SZ")} if since else {}
    after = {**others, **own}
    return dict(status) if after == before else {**status, "storage": after}
