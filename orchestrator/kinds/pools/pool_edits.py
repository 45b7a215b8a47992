"""Describes a pool change that moves data, as input for the forecast of data movement."""

from typing import Any

from orchestrator.kinds.pools import changes, crush_steps
from orchestrator.kinds.pools.spec import PoolSpec
from orchestrator.model.disks.forecast import Edit
from orchestrator.model.facts import Pool
from orchestrator.model.subjects import Noun, Subject


def data_moving_edits(spec: PoolSpec, existing: Pool, new_rule: str) -> tuple[Edit, ...]:
    """Return an edit if the pool has data, and its size or its CRUSH rule changes.

    An edit is a dict such as `{"key": "pool images", "pool": "images", "copies": 3}`. The forecast
    evaluates edits with the same `key` together. `new_rule` names a CRUSH rule that is built from
    the spec, or is "". `existing.stored` is the number of bytes in the pool.
    """
    edit: dict[str, Any] = {}
    if not existing.erasure_coded and spec.replicated.size not in {0, existing.size}:
        edit["copies"] = spec.replicated.size
    if new_rule:
        edit |= {
            "rule": new_rule,
            "steps": list(crush_steps.rule_steps(spec)) or _plain_steps(spec),
        }
    elif (rule := changes.parameters(spec).get("crush_rule", existing.rule)) != existing.rule:
        edit["rule"] = rule
    key = str(Subject(Noun.POOL, existing.name))
    return ({"key": key, "pool": existing.name, **edit},) if edit and existing.stored else ()


def _plain_steps(spec: PoolSpec) -> list[str]:
    """Return the rule steps that `osd crush rule create-replicated` writes."""
    of_class = f" class {spec.device_class}" if spec.device_class else ""
    verb = "choose" if spec.failure_domain == "osd" else "chooseleaf"
    return [
        f"take {spec.crush_root}{of_class}",
        f"{verb} firstn 0 type {spec.failure_domain}",
        "emit",
    ]
