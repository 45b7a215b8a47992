"""Writes `status.overview.survives`: the largest failure domain whose loss clients survive.

For example, "host" means that any one host may fail without stopping client I/O.
"""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from orchestrator.model.applications import mds_outages, pool_outages
from orchestrator.model.daemons import overview, survival
from orchestrator.model.facts import Cluster, Facts
from orchestrator.planning.moves.what_if import LossEvaluator, LossResult
from orchestrator.shared.wording import join_limited

FIELD = "survives"


def into_status(status: Mapping[str, Any], facts: Facts) -> dict[str, Any]:
    """Return the status with `survives` updated. Without a quorum, keep the previous value."""
    cluster = facts.cluster
    if cluster is None or cluster.pools is None or overview.FIELD not in status:
        return dict(status)
    fields = {name: value for name, value in status[overview.FIELD].items() if name != FIELD}
    if cluster.pools and cluster.crush_rules and cluster.crush_hosts:
        fields[FIELD] = summary(facts, cluster)
    return {**status, overview.FIELD: fields}


def summary(facts: Facts, cluster: Cluster) -> dict[str, Any]:
    """Return the widest failure domain whose loss clients survive.

    A level is a CRUSH bucket type, such as `osd`, `host` or `rack`. The result has:

    - `level`: the widest level that clients survive, together with all narrower ones; "" if none
    - `warning`: what stops clients already, and then the losses that the pools' CRUSH rules promise
      to survive, but that stop clients
    - `noQuorum`: the levels at which one loss can end the mons' quorum
    - `unknown`: only if we cannot tell whether clients survive the next wider level; it says why
    """
    evaluator = LossEvaluator(facts, cluster)
    # `rules.alike` groups the pools that have the same CRUSH rule and sizes. `domain` is a group's
    # failure domain.
    rule_domains = {group.domain for group in evaluator.rules.alike if group.domain}
    without_loss = evaluator.estimate_from_rules([])
    # For each level, narrowest first, the result of losing each of its buckets.
    results_by_level = {}
    for level in dict.fromkeys((*survival.levels(cluster), *sorted(rule_domains))):
        results = [
            evaluator.estimate_from_rules([part]) for part in evaluator.representatives(level)
        ]
        results_by_level[level] = results or [without_loss]
    widest_survived, unknown = _widest_survived_level(results_by_level)
    warnings = list(_present_outages(facts, cluster, without_loss))
    levels_without_quorum = []
    for level, results in results_by_level.items():
        warnings += _warnings(evaluator, level, results, without_loss)
        if not all(result.has_quorum for result in results):
            levels_without_quorum.append(level)
    return {
        "level": widest_survived,
        "warning": "; ".join(warnings),
        "noQuorum": levels_without_quorum,
        **({"unknown": unknown} if unknown else {}),
    }


def _present_outages(facts: Facts, cluster: Cluster, without_loss: LossResult) -> Iterator[str]:
    """Yield what stops clients already. No loss makes that worse, so the level does not show it."""
    if of_pools := pool_outages.describe(cluster.pools or (), cluster):
        yield of_pools
    if of_quotas := pool_outages.at_quota(cluster.pools or (), cluster):
        yield of_quotas
    filesystems = [each.name for each in cluster.filesystems or () if mds_outages.lacks_mds(each)]
    if filesystems:
        yield f"CephFS lacks an active MDS already: {join_limited(filesystems)}"
    # The daemons of an unreachable host may still serve.
    doubtful = _stopped_services(without_loss)
    doubtful |= {
        each.name for each in cluster.filesystems or () if mds_outages.is_in_doubt(each, facts)
    }
    if names := join_limited(sorted(doubtful - {*filesystems})):
        yield f"not known to serve now: {names}"


def _stopped_services(result: LossResult) -> set[str]:
    """Return the filesystems and gateways that stop for another reason than a lost quorum."""
    return {*result.filesystems, *result.gateways} if result.has_quorum else set()


def _widest_survived_level(results_by_level: Mapping[str, Sequence[LossResult]]) -> tuple[str, str]:
    """Return the `level` and the `unknown` of the summary."""
    widest_survived = ""
    for level, results in results_by_level.items():
        if any(not result.survives for result in results):
            if any(result.stops or result.damage.may_stop for result in results):
                return widest_survived, ""
            return widest_survived, next(text for result in results for text in result.unknown)
        widest_survived = level
    return widest_survived, ""


def _warnings(
    evaluator: LossEvaluator, level: str, results: Sequence[LossResult], without_loss: LossResult
) -> Iterator[str]:
    """Yield what one loss can stop, if this level is the failure domain of a redundant pool."""
    groups = [group for group in evaluator.rules.alike if group.domain == level]
    pools = [pool for group in groups for pool in group.pools]
    # A pool is redundant with more than one replica, or with more chunks than its data chunks.
    redundant_pools = [pool.name for pool in pools if pool.size > (pool.data_chunks or 1)]
    if not redundant_pools:
        return
    if not all(result.has_quorum for result in results):
        yield f"the loss of one {level} can end the mons' quorum"
    stopped = {name for result in results for name in result.damage.may_stop}
    if names := join_limited([name for name in redundant_pools if name in stopped]):
        yield f"the loss of one {level} can stop the pools {names}"
    services = {name for result in results for name in _stopped_services(result)}
    if names := join_limited(sorted(services - _stopped_services(without_loss))):
        yield f"the loss of one {level} can stop {names}"
