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
    size = spec.replicated.size  # 0 if the spec is not for a replicated pool
    if not existing.erasure_coded and size and size != existing.size:
        edit["copies"] = size
    if new_rule:
        edit |= {
            "rule": new_rule,
            "steps": list(crush_steps.rule_steps(spec)) or _plain_steps(spec),
        }
    else:
        rule_in_parameters = changes.parameters(spec).get("crush_rule", existing.rule)
        if rule_in_parameters != existing.rule:
            edit["rule"] = rule_in_parameters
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
