"""Converts Ceph's output about pools and CRUSH rules into facts for planning."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ...common import erasure_codes
from ...common.crush_rules import named_steps

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping

_ERASURE_POOL_TYPE = 3
OWNER = "ceph-orchestrator"
"""A key in a pool's application metadata. Its value says which resource owns the pool."""
_FLAGS = {
    "bulk": "bulk",
    "ec_optimizations": "allow_ec_optimizations",
    "ec_overwrites": "allow_ec_overwrites",
    "eio": "eio",
    "hashpspool": "hashpspool",
    "nodeep-scrub": "nodeep-scrub",
    "nodelete": "nodelete",
    "nopgchange": "nopgchange",
    "noscrub": "noscrub",
    "nosizechange": "nosizechange",
    "write_fadvise_dontneed": "write_fadvise_dontneed",
}
"""Maps each pool flag to its parameter name in `ceph osd pool set`."""
_FIELDS = {
    "fast_read": "fast_read",
    "min_size": "min_size",
    "pg_autoscale_mode": "pg_autoscale_mode",
    "pg_num": "pg_num_target",
    "pgp_num": "pg_placement_num_target",
}
"""Maps parameters of `ceph osd pool set` to their fields in `ceph osd dump`."""
_CHECKSUMS = {1: "none", 2: "xxhash32", 3: "xxhash64", 4: "crc32c", 5: "crc32c_16", 6: "crc32c_8"}
"""`csum_type` is set by its name, and `ceph osd dump` has its number."""


def pools(
    dump: Mapping[str, Any], rules: Iterable[Mapping[str, Any]], df: Mapping[str, Any]
) -> list[dict[str, Any]]:
    """List all pools. The field `stored` is the user data in bytes, before replication."""
    names = {rule["rule_id"]: str(rule["rule_name"]) for rule in rules}
    stored = _stored_bytes(df)
    return [
        {
            "id": int(pool["pool"]),
            "name": str(pool["pool_name"]),
            "erasure_coded": pool["type"] == _ERASURE_POOL_TYPE,
            "size": int(pool["size"]),
            "min_size": int(pool["min_size"]),
            "pg_num": int(pool.get("pg_num_target") or pool["pg_num"]),
            "rule": names.get(pool["crush_rule"], ""),
            "profile": str(pool.get("erasure_code_profile") or ""),
            **_data_chunks(pool, dump),
            "applications": sorted(pool.get("application_metadata") or ()),
            "max_bytes": int(pool.get("quota_max_bytes") or 0),
            "max_objects": int(pool.get("quota_max_objects") or 0),
            "parameters": parameters(pool),
            "stored": stored.get(pool["pool"], 0),
            "owner": owner(pool.get("application_metadata") or {}),
            **({"full": True} if "full" in str(pool.get("flags_names")).split(",") else {}),
        }
        for pool in dump["pools"]
    ]


def _data_chunks(pool: Mapping[str, Any], dump: Mapping[str, Any]) -> dict[str, int]:
    """Return the chunk counts of an erasure-coded pool, or {} for a replicated pool.

    `sure_chunks` is how many chunks always suffice to read the data. It is given only if it exceeds
    `data_chunks`, as with LRC and SHEC.
    """
    code = erasure_codes.code_of_pool(pool, dump)
    if code.shards_to_peer > code.data > 0:
        return {"data_chunks": code.data, "sure_chunks": code.shards_to_peer}
    return {"data_chunks": code.data} if code.data else {}


def owner(applications: Mapping[str, Any]) -> str:
    """Return the resource that owns a pool, from the pool's application metadata.

    Return "" if we did not create the pool.
    """
    return next(
        (str(metadata[OWNER]) for metadata in applications.values() if OWNER in metadata), ""
    )


def _stored_bytes(df: Mapping[str, Any]) -> dict[int, int]:
    """Map each pool's id to the size of its data in bytes.

    Return {} if `df` cannot be parsed. That is no error, because only estimates use the sizes.
    """
    try:
        return {int(pool["id"]): int(pool["stats"]["stored"]) for pool in df["pools"]}
    except (ArithmeticError, LookupError, TypeError, ValueError):
        return {}


def parameters(pool: Mapping[str, Any]) -> dict[str, str]:
    """Return the pool's parameters and their values, named as in `ceph osd pool set`.

    Parameters without a value are left out.
    """
    flags = set(str(pool.get("flags_names") or "").split(","))
    values = {
        **{name: int(flag in flags) for flag, name in _FLAGS.items()},
        **{name: pool[field] for name, field in _FIELDS.items() if field in pool},
        **(pool.get("options") or {}),
    }
    if values.get("csum_type") in _CHECKSUMS:
        values["csum_type"] = _CHECKSUMS[values["csum_type"]]
    return {name: format_value(value) for name, value in values.items()}


def format_value(value: Any) -> str:  # noqa: ANN401 - JSON
    return str(int(value)) if isinstance(value, bool) else str(value)


def rules(dump: Iterable[Mapping[str, Any]]) -> list[dict[str, Any]]:
    """List the CRUSH rules, each with its root, its device class and its failure domain.

    A rule with several `choose` steps also has `steps`, in the syntax of a decompiled CRUSH map.
    """
    return [_rule(rule) for rule in dump]


def _rule(rule: Mapping[str, Any]) -> dict[str, Any]:
    steps = named_steps(rule)
    take_target = next((str(step["item_name"]) for step in steps if step["op"] == "take"), "")
    bucket_types = [str(step["type"]) for step in steps if str(step["op"]).startswith("choose")]
    root, __, device_class = take_target.partition("~")
    return {
        "name": str(rule["rule_name"]),
        "root": root,
        "device_class": device_class,
        "failure_domain": bucket_types[0] if bucket_types else "",
        **({"steps": [_step(step) for step in steps]} if len(bucket_types) > 1 else {}),
    }


def _step(step: Mapping[str, Any]) -> str:
    """Return a step of a rule in the syntax of a decompiled CRUSH map."""
    verb, __, mode = str(step["op"]).partition("_")
    if verb == "take":
        root, tilde, device_class = str(step["item_name"]).partition("~")
        return f"take {root}{' class ' if tilde else ''}{device_class}"
    if verb.startswith("choose"):
        return f"{verb} {mode} {step.get('num', 0)} type {step.get('type')}"
    return str(step["op"])
