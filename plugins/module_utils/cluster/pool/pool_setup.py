"""Lists the commands that create or update a pool.

The functions are pure: they run no command.

In the `wanted` pool, `data_chunks` is set only for erasure coding, and `steps` only if the CRUSH
rule needs its own steps. `owner` is a tag that names the owning resource, such as
`CephFilesystem=files`.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ...shared import config_value, pool_parameters
from ..commands import Command
from ..managed_resources import NEW_POOL
from .pools import OWNER

if TYPE_CHECKING:
    from collections.abc import Collection, Iterator, Mapping

    Pool = Mapping[str, Any]

RBD = "rbd"
_AT_CREATION: dict[str, Any] = {
    "pg_num": int,
    "pg_num_max": int,
    "pg_num_min": int,
    "target_size_ratio": float,
}
"""The pool parameters that are passed directly to `osd pool create`.

A new pool has one placement group. If a higher `pg_num_min` is set only afterwards, Ceph refuses it
until the pool has more placement groups.
"""
INIT = "rbd pool init"
"""The command that initializes an RBD pool. The program `rbd` runs it, not the mons."""
TEXT_RULE = "crush rule"
"""A pseudo-command that adds a CRUSH rule with the module `crush_text`.

This command and `INIT` are the only commands that are not sent to the mons.
"""


def commands(
    wanted: Pool,
    existing: Pool | None,
    existing_rules: Collection[str],
    creation_markers: Collection[str] = (),
) -> Iterator[Command]:
    """List the commands that create the pool or update the existing one, in order.

    The existing pool may be incomplete if an earlier run was interrupted.

    - `existing_rules`: the names of all CRUSH rules in the cluster
    - `creation_markers`: the config-key names that mark incomplete pools
    """
    marker_key = f"{NEW_POOL}{wanted['name']}"
    # A pool also counts as new if an interrupted run has begun to create it.
    is_new = existing is None or (
        marker_key in creation_markers and _has_our_rule_or_profile(existing)
    )
    if existing is None:
        *preparation, creation = _creation_commands(wanted, existing_rules)
        yield from preparation
        if wanted["owner"]:
            yield Command("config-key set", {"key": marker_key, "val": wanted["owner"]})
        yield creation
    is_erasure_coded = existing["erasure_coded"] if existing else wanted["data_chunks"]
    if is_new and is_erasure_coded:
        yield _pool_set_command(wanted["name"], "allow_ec_overwrites", "true")
    set_at_creation = {} if existing else _initial_parameters(wanted["parameters"])
    settings = (
        *_size_commands(wanted, existing),
        *_rule_commands(wanted, existing, existing_rules),
        *_parameter_commands(wanted, existing or {"parameters": set_at_creation}),
    )
    yield from sorted(settings, key=_sort_key)
    yield from _application_commands(wanted, existing or {})
    yield from _quota_commands(wanted, existing or {})
    yield from _owner_tag_commands(wanted, existing or {}, new=is_new)
    if marker_key in creation_markers or (is_new and wanted["owner"]):
        yield Command("config-key rm", {"key": marker_key})


def _sort_key(command: Command) -> int:
    """Return -1 for a command that must come first, 1 for one that must come last, and else 0.

    Some parameters, such as `nosizechange`, block other changes. They must be cleared before those
    changes, and set after them.
    """
    name = command.arguments.get("var")
    if name not in {"nosizechange", "nopgchange", "pg_num_min", "pg_num_max"}:
        return 0
    if config_value.are_equivalent("0", command.arguments["val"]):
        return -1
    return 1 if name in {"nosizechange", "nopgchange"} else 0


def _has_our_rule_or_profile(existing: Pool) -> bool:
    """Return whether the pool's CRUSH rule or erasure code profile has a name that we would use.

    For a pool `images`, we use the rule `images` or the profile `images_ecprofile`. After an
    interrupted run, these names show whether we created the pool.
    """
    if existing["erasure_coded"]:
        return bool(existing["profile"] == f"{existing['name']}_ecprofile")
    return bool(existing["rule"] == existing["name"])


def _creation_commands(wanted: Pool, existing_rules: Collection[str]) -> Iterator[Command]:
    name = wanted["name"]
    confirmation = (
        {"yes_i_really_mean_it": True} if name.startswith(".") or wanted["size"] == 1 else {}
    )
    initial_arguments = _creation_arguments(wanted["parameters"])
    if wanted["data_chunks"]:
        profile = f"{name}_ecprofile"
        values = {"name": profile, "profile": _erasure_code_profile(wanted), "force": True}
        yield Command("osd erasure-code-profile set", values)
        kind = {"pool_type": "erasure", "erasure_code_profile": profile}
        yield Command(
            "osd pool create", {"pool": name, **kind, **initial_arguments, **confirmation}
        )
        return
    if name not in existing_rules:
        yield _new_rule(name, wanted)
    kind = {"pool_type": "replicated", "rule": name, "size": wanted["size"]}
    yield Command("osd pool create", {"pool": name, **kind, **initial_arguments, **confirmation})


def _creation_arguments(parameters: Mapping[str, Any]) -> dict[str, Any]:
    """Return the arguments for the command that creates a pool.

    They include the autoscale mode. If the mode were set later, the autoscaler could change the
    number of placement groups in between.
    """
    mode = parameters.get("pg_autoscale_mode")
    return {**_initial_parameters(parameters), **({"autoscale_mode": str(mode)} if mode else {})}


def _initial_parameters(parameters: Mapping[str, Any]) -> dict[str, Any]:
    return {
        name: convert(parameters[name])
        for name, convert in _AT_CREATION.items()
        if name in parameters
    }


def _erasure_code_profile(wanted: Pool) -> list[str]:
    values = {
        "k": wanted["data_chunks"],
        "m": wanted["coding_chunks"],
        "plugin": wanted["algorithm"],
        "stripe_unit": wanted["stripe_unit"],
        "crush-failure-domain": wanted["failure_domain"],
        "crush-root": wanted["root"],
        "crush-device-class": wanted["device_class"],
        "crush-num-failure-domains": wanted["domains"],
        "crush-osds-per-failure-domain": wanted["osds_per_domain"],
    }
    return [f"{key}={value}" for key, value in values.items() if value]


def _new_rule(name: str, wanted: Pool) -> Command:
    if wanted["steps"]:
        return Command(TEXT_RULE, {"name": name, "steps": wanted["steps"]})
    place = {"name": name, "root": wanted["root"], "type": wanted["failure_domain"]}
    device_class = {"class": wanted["device_class"]} if wanted["device_class"] else {}
    return Command("osd crush rule create-replicated", {**place, **device_class})


def _pool_set_command(pool: str, name: str, value: str, **confirmation: bool) -> Command:
    return Command("osd pool set", {"pool": pool, "var": name, "val": value, **confirmation})


def _size_commands(wanted: Pool, existing: Pool | None) -> Iterator[Command]:
    if not existing or wanted["data_chunks"] or existing["erasure_coded"]:
        return
    if existing["size"] != wanted["size"]:
        confirmation = {"yes_i_really_mean_it": True} if wanted["size"] == 1 else {}
        yield _pool_set_command(wanted["name"], "size", str(wanted["size"]), **confirmation)


def _rule_commands(
    wanted: Pool, existing: Pool | None, existing_rules: Collection[str]
) -> Iterator[Command]:
    """List the commands that give an existing pool another CRUSH rule.

    This moves the pool's data, so it is done only if a rule is explicitly requested.
    """
    name = wanted["rule"]
    if not existing or not name:
        return
    if existing["erasure_coded"] or existing["rule"] == name:
        return
    if name not in existing_rules:
        yield _new_rule(name, wanted)
    yield _pool_set_command(wanted["name"], "crush_rule", name)


def _parameter_commands(wanted: Pool, existing: Pool) -> Iterator[Command]:
    current = {**existing.get("parameters", {}), "crush_rule": existing.get("rule", "")}
    if "size" in existing and any(_size_commands(wanted, existing)):
        current.pop("min_size", None)  # the mons reset it with each new size
    for name, value in pool_parameters.differing(wanted["parameters"], current).items():
        yield _pool_set_command(wanted["name"], name, value)


def _application_commands(wanted: Pool, existing: Pool) -> Iterator[Command]:
    pool = wanted["name"]
    application = wanted["application"]
    if application in existing.get("applications", ()):
        return
    if application == RBD:
        yield Command(INIT, {"pool": pool})
    elif application:
        confirmation = {"yes_i_really_mean_it": True}
        yield Command(
            "osd pool application enable", {"pool": pool, "app": application, **confirmation}
        )


def _owner_tag_commands(wanted: Pool, existing: Pool, *, new: bool) -> Iterator[Command]:
    """Yield the command that tags a pool with the name of the resource that owns it.

    The tag is stored in the pool's application metadata. A pool that somebody else created gets
    a tag only when we adopt the pool. That tag has `=taken` after the resource's kind and name,
    as in `CephFilesystem=files=taken`.
    """
    tag = wanted["owner"]
    current_tag = existing.get("owner")
    is_adoption = "taken" in tag.split("=")[2:]
    if new and is_adoption:  # the planner missed our creation marker; the pool is ours after all
        tag = tag.removesuffix("=taken")
    may_tag = new or current_tag or is_adoption
    if tag and tag != current_tag and may_tag:
        application = {"pool": wanted["name"], "app": wanted["application"]}
        yield Command("osd pool application set", {**application, "key": OWNER, "value": tag})


def _quota_commands(wanted: Pool, existing: Pool) -> Iterator[Command]:
    for name in ("max_bytes", "max_objects"):
        value = wanted[name]
        if value is not None and value != existing.get(name, 0):
            yield Command(
                "osd pool set-quota", {"pool": wanted["name"], "field": name, "val": str(value)}
            )
