"""Stores the id and the original settings of each pool that we manage, as a config-key entry.

A pool's owner tag disappears when the pool is deleted. So only this entry ("record") shows whether
a missing pool was deleted or has never existed.

`Records` maps a name such as `pool/rbd` to a record such as
`{"id": 2, "values": {"size": {"before": "2", "ours": ["3"]}}}`. `before` is the setting's original
value, and `ours` has the values that we have set. `stored` has the records as they are now,
`wanted` the pools of the manifest, and `existing` the pools in Ceph, by name.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ...shared.stored import POOL_QUOTAS
from .. import earlier_values

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping

    Pool = Mapping[str, Any]
    Records = Mapping[str, Mapping[str, Any]]

_NEVER_RESTORED = (
    "pg_num",
    "pgp_num",
    "hashpspool",
    "allow_ec_overwrites",
    "allow_ec_optimizations",
)
"""The settings that are never restored: Ceph forbids it, or all data would move for nothing."""


def key(pool: str) -> str:
    return f"{earlier_values.PREFIX}{_scope(pool)}"


def before_changes(
    stored: Records, wanted: Iterable[Pool], existing: Mapping[str, Pool]
) -> Records:
    """Return the records to store before the `wanted` pools are created or changed."""
    records = dict(stored)
    for pool in wanted:
        existing_pool = existing.get(pool["name"])
        record: Mapping[str, Any] = {}
        current_settings: dict[str, object] = {}
        if existing_pool:
            record = _valid_record(stored, existing_pool)
            current_settings = {**_settings(existing_pool), "crush_rule": existing_pool["rule"]}
        records[_scope(pool["name"])] = earlier_values.record_before_change(
            record, current_settings, _settings(pool)
        )
    return records


def after_changes(stored: Records, done: Iterable[Pool], existing: Mapping[str, Pool]) -> Records:
    """Return the records to store after the changes.

    They cover the pools that were set up (`done`), and all other pools that have an owner tag.

    A pool's `released` settings are no longer in the manifest, and are dropped from its record.
    """
    released = {pool["name"]: pool["released"] for pool in done}
    records = {}
    for name, pool in existing.items():
        if pool["owner"] or name in released:
            record = earlier_values.drop_settings(
                _valid_record(stored, pool), released.get(name, ())
            )
            records[_scope(name)] = {**record, "id": pool["id"]}
    return records


def _scope(pool: str) -> str:
    return f"pool/{pool}"


def _valid_record(stored: Records, pool: Pool) -> Mapping[str, Any]:
    """Return the pool's record, or {} if it belongs to an earlier pool with the same name."""
    record = stored.get(_scope(pool["name"]), {})
    return record if record.get("id", pool["id"]) == pool["id"] else {}


def _settings(pool: Pool) -> dict[str, object]:
    parameters = {
        name: value for name, value in pool["parameters"].items() if name not in _NEVER_RESTORED
    }
    quotas = {name: pool[name] for name in POOL_QUOTAS if pool[name] is not None}
    return {**parameters, **quotas}
