"""Reads and writes `status.storage.restartsRefusedSince`.

The field holds the time when Ceph began to refuse all OSD restarts. A later run uses the
field to compute how long the OSDs have waited for their restart.
"""

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from orchestrator.model.formats.raw import mapping_at, value_at
from orchestrator.model.formats.times import parse_time, timestamp

FIELD = "restartsRefusedSince"
"""The name of the field in `status.storage`."""


def read_refused_since(status: Mapping[str, Any]) -> datetime | None:
    """Return `status.storage.restartsRefusedSince`, or None if it is missing or invalid."""
    return parse_time(value_at(status, "storage", FIELD))


def with_refused_since(status: Mapping[str, Any], since: datetime | None) -> dict[str, Any]:
    """Return the status with `storage.restartsRefusedSince` set. None removes the field."""
    before = mapping_at(status, "storage")
    after = {name: value for name, value in before.items() if name != FIELD}
    if since:
        after[FIELD] = timestamp(since)
    return dict(status) if after == before else {**status, "storage": after}
