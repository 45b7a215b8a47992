"""Writes `status.overview.survives`: the widest single loss that clients are sure to survive."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from orchestrator.model.daemons import overview, survival
from orchestrator.model.facts import Cluster, Facts
from orchestrator.planning.moves.what_if import Judge, LossVerdict
from orchestrator.shared.wording import join_limited

FIELD = "survives"


def into_status(status: Mapping[str, Any], facts: Facts) -> dict[str, Any]:
    """Return the status with `survives` updated. Without a quorum, the last answer stays."""
    cluster = facts.cluster
    if cluster is None or overview.FIELD not in status:
        return dict(status)
    seen = {name: value for name, value in status[overview.FIELD].items() if name != FIELD}
    if cluster.pools and cluster.crush_rules and cluster.crush_hosts:
        seen[FIELD] = summary(facts, cluster)
    return {**status, overview.FIELD: seen}


def summary(facts: Facts, cluster: Cluster) -> dict[str, Any]:
    """Return the widest failure domain whose loss clients survive.

    `warning` names the losses that the pools' CRUSH rules promise to survive, but that stop
    clients.
    """
    judge = Judge(facts, cluster)
    promised = {one.domain for one in judge.rules.alike} - {""}
    today = judge.by_rules([])
    levels = {
        level: [judge.by_rules([part]) for part in judge.representatives(level)] or [today]
        for level in dict.fromkeys((*survival.levels(cluster), *sorted(promised)))
    }
    survived, unknown = "", ""
    for level, verdicts in levels.items():
        if not all(verdict.survives for verdict in verdicts):
            is_sure = any(one.stops or one.damage.may_stop for one in verdicts)
            unknown = "" if is_sure else next(text for one in verdicts for text in one.unknown)
            break
        survived = level
    return {
        "level": survived,
        "warning": "; ".join(x for level in levels for x in _warnings(judge, level, levels[level])),
        "noQuorum": [level for level in levels if not all(x.has_quorum for x in levels[level])],
        **({"unknown": unknown} if unknown else {}),
    }


def _warnings(judge: Judge, level: str, verdicts: Sequence[LossVerdict]) -> Iterator[str]:
    pools = (pool for one in judge.rules.alike if one.domain == level for pool in one.pools)
    promising = [pool.name for pool in pools if pool.size > (pool.data_chunks or 1)]
    if not promising:
        return
    if not all(verdict.has_quorum for verdict in verdicts):
        yield f"the loss of one {level} can end the mons' quorum"
    stopped = {name for verdict in verdicts for name in verdict.damage.may_stop}
    if names := join_limited([name for name in promising if name in stopped]):
        yield f"the loss of one {level} can stop the pools {names}"
    served = (x for one in verdicts if one.has_quorum for x in (*one.filesystems, *one.gateways))
    if names := join_limited(sorted(set(served))):
        yield f"the loss of one {level} can stop {names}"
