"""Stores the original value of each setting that we change, so that it can be restored.

There is one config-key entry ("record") for the full ratios, one for the mgr modules, and one for
each pool. For each setting, it has `before` (the original value) and `ours` (the values that we
set). For example, the record `pool/images` may be
`{"values": {"size": {"before": "2", "ours": ["3"]}}}`.

Options of the config database are tracked separately, in `ceph/owned.py`.
"""

from __future__ import annotations

import json
from contextlib import contextmanager
from typing import TYPE_CHECKING, Any

from ..shared import config_value
from ..shared.stored import EARLIER_VALUES
from . import stored_requests

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator, Mapping

    from ..ceph.ceph_client import CephClient

    EarlierRecord = Mapping[str, Any]

PREFIX = f"{stored_requests.PREFIX}{EARLIER_VALUES}"


def record_before_change(
    record: EarlierRecord, current: Mapping[str, object], wanted: Mapping[str, object]
) -> dict[str, Any]:
    """Return the record that must be stored before the settings get the `wanted` values.

    Ceph may refuse a new value. So our previous value also remains in `ours`.
    """
    values = dict(record.get("values", {}))
    for name, value in wanted.items():
        current_value = str(current.get(name, ""))
        if not config_value.are_equivalent(current_value, str(value)):
            entry = values.get(name, {"before": current_value, "ours": []})
            still_in_force = [
                our_value
                for our_value in entry["ours"]
                if config_value.are_equivalent(current_value, our_value)
            ]
            values[name] = {**entry, "ours": [*still_in_force, str(value)]}
    return {**record, "values": values} if values else dict(record)


def drop_settings(record: EarlierRecord, names: Collection[str]) -> dict[str, Any]:
    """Return the record without the settings in `names`."""
    values = {name: entry for name, entry in record.get("values", {}).items() if name not in names}
    return {**record, "values": values} if "values" in record else dict(record)


def read(client: CephClient) -> dict[str, EarlierRecord]:
    """Return all records by their scope, such as `pool/images`."""
    # `parse` decodes the JSON values, and removes `stored_requests.PREFIX` from the keys.
    stored = stored_requests.parse(client.command("config-key dump", key=PREFIX))
    return {name.removeprefix(EARLIER_VALUES): record for name, record in stored.items()}


def write(
    client: CephClient, before: Mapping[str, EarlierRecord], after: Mapping[str, EarlierRecord]
) -> None:
    """Store the records that have changed, all at the same time."""
    commands = [
        ("config-key set", {"key": f"{PREFIX}{scope}", "inbuf": json.dumps(record).encode()})
        for scope, record in after.items()
        if record != before.get(scope, {})
    ]
    for answer in client.together(commands):
        if isinstance(answer, Exception):
            raise answer


@contextmanager
def saving_original_values(
    client: CephClient,
    scope: str,
    current: Mapping[str, object],
    wanted: Mapping[str, object],
    released: Collection[str],
) -> Iterator[None]:
    """Store the original values, and then run the body of the `with` statement.

    If the body succeeds, drop the `released` settings, which we no longer manage, from the record.
    """
    if not wanted and not released:
        yield
        return
    stored = read(client)
    record_during_change = record_before_change(stored.get(scope, {}), current, wanted)
    write(client, stored, {scope: record_during_change})
    yield
    write(
        client,
        {scope: record_during_change},
        {scope: drop_settings(record_during_change, released)},
    )
