"""Builds the Ceph commands that `orchestrator audit` suggests to make a pool safer."""

import shlex
from collections.abc import Iterator

from orchestrator.audit.findings import CheckInputs
from orchestrator.model.applications import redundancy
from orchestrator.model.disks import rule_places
from orchestrator.model.facts import Pool

COPIES = 3


def ceph(*words: object) -> str:
    return shlex.join(["ceph", *map(str, words)])


def set_pool(pool: Pool, name: str, value: object) -> str:
    return ceph("osd", "pool", "set", pool.name, name, value)


def wider_level(pool: Pool, inputs: CheckInputs) -> str:
    """Return a wider CRUSH bucket type over which the pool could spread its copies, or ""."""
    rule = redundancy.find_rule(pool.rule, inputs.cluster)
    spread = redundancy.spread_of(rule)
    if rule is None or spread is None or rule.steps or pool.sure_chunks:
        return ""  # a custom rule: don't suggest replacing it
    osds, all_levels = rule_places.weighted(inputs.cluster), redundancy.LEVELS
    for level in (
        level
        for level in inputs.losses
        if level in all_levels[all_levels.index(spread.domain) + 1 :]
    ):
        take = rule_places.Take(
            root=rule.root, device_class=rule.device_class, levels=((pool.size, level),), copies=0
        )
        if take.places(osds) == pool.size > 1:
            return level
    return ""


def spread(pool: Pool, level: str, inputs: CheckInputs) -> Iterator[str]:
    """Yield the commands that give the pool a CRUSH rule with the failure domain `level`."""
    if not (rule := redundancy.find_rule(pool.rule, inputs.cluster)):
        return
    classes = [rule.device_class] if rule.device_class else []
    name = "_".join((pool.name if pool.erasure_coded else rule.root, level, *classes))
    if pool.erasure_coded:
        chunks = (f"k={pool.data_chunks}", f"m={pool.size - pool.data_chunks}")
        place = (f"crush-root={rule.root}", f"crush-failure-domain={level}")
        of_class = (f"crush-device-class={kind}" for kind in classes)
        yield ceph("osd", "erasure-code-profile", "set", name, *chunks, *place, *of_class)
        yield ceph("osd", "crush", "rule", "create-erasure", name, name)
    else:
        yield ceph("osd", "crush", "rule", "create-replicated", name, rule.root, level, *classes)
    yield set_pool(pool, "crush_rule", name)


def more_copies(pool: Pool) -> Iterator[str]:
    if not pool.erasure_coded and pool.size < COPIES:
        yield set_pool(pool, "size", COPIES)


def survive(pool: Pool, inputs: CheckInputs) -> Iterator[str]:
    """Yield the commands that let a pool survive the loss of one OSD, host or rack."""
    if level := wider_level(pool, inputs):
        yield from spread(pool, level, inputs)
    yield from more_copies(pool)
    if pool.size == pool.min_size > (pool.data_chunks or 1) + 1:
        yield set_pool(pool, "min_size", pool.size - 1)
