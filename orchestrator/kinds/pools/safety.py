"""Describes the risks of a change that makes a pool with data less safe, such as a lower size."""

from collections.abc import Iterator
from dataclasses import replace

from orchestrator.kinds.pools import crush_steps
from orchestrator.kinds.pools.spec import PoolSpec
from orchestrator.model.applications import redundancy
from orchestrator.model.applications.redundancy import LEVELS, OSD, Redundancy
from orchestrator.model.facts import Cluster, CrushRule, Pool
from orchestrator.model.formats.numbers import is_whole
from orchestrator.planning.options import option_values

SIZE, RULE = "size", "CRUSH rule"
# Maps a pool parameter to its unsafe value, and to the risk of that value.
_UNSAFE_PARAMETERS = {
    **redundancy.UNCHECKED,
    "nodelete": ("0", "one command can delete it with all its data"),
    "nosizechange": ("0", "one command can take away its replicas"),
    "eio": ("1", "all reads and writes fail"),
}


def risks(spec: PoolSpec, pool: Pool, cluster: Cluster, *, moves: bool) -> dict[str, str]:
    """Map each setting, such as `min_size`, to the risk of applying the manifest's value.

    `moves` is True if the pool gets a new CRUSH rule from the manifest. An empty pool has no risks,
    but a pool counts as empty only if Ceph has reported its usage.
    """
    if "pools" in cluster.df and not redundancy.has_data(pool, cluster):
        return {}
    before = redundancy.pool_redundancy(pool, cluster)
    after = _predict(spec, pool, cluster, moves=moves)
    min_size_risk = _min_size_risk(before, after)
    is_min_size_unedited = spec.parameters.get("min_size") in {None, str(pool.min_size)}
    size_risks = (*_size_risk(before, after), min_size_risk if is_min_size_unedited else "")
    return {
        SIZE: ", and ".join(filter(None, size_risks)),
        "min_size": min_size_risk,
        RULE if moves else "crush_rule": _rule_risk(before, after),
        **{
            name: text
            for name, (unsafe, text) in _UNSAFE_PARAMETERS.items()
            if name in spec.parameters
            and option_values.are_equivalent(unsafe, spec.parameters[name])
        },
    }


def _predict(spec: PoolSpec, pool: Pool, cluster: Cluster, *, moves: bool) -> Redundancy:
    """Return the redundancy that the pool will have once the manifest is applied."""
    rule = (
        CrushRule(name="", failure_domain=spec.failure_domain, steps=crush_steps.rule_steps(spec))
        if moves
        else redundancy.find_rule(spec.parameters.get("crush_rule", pool.rule), cluster)
    )
    return replace(
        redundancy.pool_redundancy(pool, cluster),
        size=_next_size(spec, pool),
        min_size=next_min_size(spec, pool, cluster),
        spread=redundancy.spread_of(rule),
    )


def _next_size(spec: PoolSpec, pool: Pool) -> int:
    return pool.size if pool.erasure_coded or spec.is_erasure_coded else spec.replicated.size


def next_min_size(spec: PoolSpec, pool: Pool, cluster: Cluster) -> int:
    """Return the `min_size` that the pool will have once the manifest is applied."""
    if is_whole(parameter := spec.parameters.get("min_size", "")):
        return int(parameter)
    size = _next_size(spec, pool)
    return pool.min_size if size == pool.size else default_min_size(size, cluster)


def default_min_size(size: int, cluster: Cluster) -> int:
    """Return the `min_size` that the mons give a pool whenever its size is set."""
    values = {
        option.section: int(option.value)
        for option in cluster.config
        if option.name == "osd_pool_default_min_size" and is_whole(option.value)
    }
    configured = values.get("mon", values.get("global"))
    half_rounded_up = size - size // 2
    return min(size, configured or half_rounded_up)


def _size_risk(before: Redundancy, after: Redundancy) -> Iterator[str]:
    if after.size < before.size:
        yield _loss_text(before, after, OSD)


def _rule_risk(before: Redundancy, after: Redundancy) -> str:
    """Return a text if fewer failures would lose data with the new CRUSH rule, or else "".

    `spread` says how a rule distributes an object over failure domains; it is None if unknown.
    """
    if before.spread is None or after.spread is None:
        return "the rules cannot be compared; if the new one spreads less, fewer failures lose data"
    with_old_rule = replace(after, spread=before.spread)
    for level in reversed(LEVELS):
        if after.fatal_failures(level) < with_old_rule.fatal_failures(level):
            return f"one {level} may hold more of each object: {_loss_text(before, after, level)}"
    return ""


def _loss_text(before: Redundancy, after: Redundancy, level: str) -> str:
    return f"{after.loss_text(level)} (now it takes {before.fatal_failures(level)})"


def _min_size_risk(before: Redundancy, after: Redundancy) -> str:
    if after.size > 1 and after.min_size == after.size and before.min_size < before.size:
        return "any disk that fails or restarts stops reads and writes"
    # `needed` is the number of replicas or chunks without which an object cannot be read.
    is_lowered = after.needed <= after.min_size < min(before.min_size, after.size)
    return after.new_writes_text() if is_lowered else ""
