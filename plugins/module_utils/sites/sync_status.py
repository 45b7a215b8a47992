"""Reads the output of `radosgw-admin sync status`, which has no JSON form."""

from __future__ import annotations

import re
from datetime import datetime, timezone

_SOURCE = re.compile(r"source: [\w-]{1,200} \(([^()\n]{1,300})\)")
_OLDEST_CHANGE = re.compile(r"change not applied: (2[\d:T-]{18})\.\d{1,9}([+-]\d{4})")
_STATES = {
    "zone is master": "unused",
    "not syncing from zone": "unused",
    "failed": "failed",
    " init\n": "not started",
    "different period": "other period",
    "is behind": "behind",
    "are recovering": "retrying",
    "preparing for full sync": "behind",
    "is caught up": "caught up",
}
"""Maps phrases in Ceph's output to our states.

The first match wins. The order matters, because Ceph also calls a sync that never began "caught
up".
"""


def parse(output: str) -> tuple[dict[str, str], dict[str, dict[str, str]]]:
    """Return the metadata sync state, and the data sync state for each source zone."""
    # The split gives the metadata's section, and then each source zone's name and its section.
    metadata, *sources = _SOURCE.split(output.partition("metadata sync")[2])
    sections = zip(sources[::2], sources[1::2])
    return _progress(metadata), {zone: _progress(section) for zone, section in sections}


def _progress(section: str) -> dict[str, str]:
    state = next((state for phrase, state in _STATES.items() if phrase in section), "unknown")
    if not (oldest := _OLDEST_CHANGE.search(section)):
        return {"state": state}
    since = datetime.strptime("".join(oldest.groups()), "%Y-%m-%dT%H:%M:%S%z")
    return {"state": state, "copied_until": f"{since.astimezone(timezone.utc):%Y-%m-%dT%H:%M:%SZ}"}
