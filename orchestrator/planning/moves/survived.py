"""Writes `status.overview.survives`: the largest failure domain whose loss clients survive.

For example, "host" means that any one host may fail without stopping client I/O.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any

from orchestrator.model.applications import mds_outages, pool_outages
from orchestrator.model.daemons import overview, survival
from orchestrator.model.disks import decommissioning
from orchestrator.model.facts import Cluster, Facts
from orchestrator.planning.moves.what_if import LossEvaluator, LossResult, Part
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
    - `countsOn`: only if the level would be narrower without the hosts in maintenance that are
      still on; it names them
    """
    evaluator = LossEvaluator(facts, cluster)
    # `rules.alike` groups the pools that have the same CRUSH rule and sizes. `domain` is a group's
    # failure domain.
    rule_domains = {group.domain for group in evaluator.rules.alike if group.domain}
    without_loss = evaluator.estimate_from_rules([])
    levels = tuple(dict.fromkeys((*survival.levels(cluster), *sorted(rule_domains))))
    results_by_level = _results_by_level(evaluator, levels)
    widest_survived, unknown = _widest_survived_level(results_by_level)
    counts_on = _needed_hosts_in_maintenance(facts, evaluator, levels, widest_survived)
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
        **({"countsOn": counts_on} if counts_on else {}),
    }


def _results_by_level(
    evaluator: LossEvaluator, levels: Iterable[str], gone: Sequence[Part] = ()
) -> dict[str, list[LossResult]]:
    """Return for each level, narrowest first, the result of losing each bucket besides `gone`."""
    return {
        level: [
            evaluator.estimate_from_rules([*gone, part])
            for part in evaluator.representatives(level)
        ]
        or [evaluator.estimate_from_rules(gone)]
        for level in levels
    }


def _needed_hosts_in_maintenance(
    facts: Facts, evaluator: LossEvaluator, levels: Sequence[str], widest_survived: str
) -> list[str]:
    """Return the hosts in maintenance that are on, if the level would not hold without them."""
    in_maintenance = {request.host for request in decommissioning.maintenances(facts)}
    still_on = {name for name in in_maintenance & facts.hosts.keys() if facts.hosts[name].reachable}
    if not (still_on and widest_survived):
        return []
    gone = [part for part in evaluator.representatives("host") if part.hosts & still_on]
    promised = levels[: levels.index(widest_survived) + 1]
    without_them, _ = _widest_survived_level(_results_by_level(evaluator, promised, gone))
    return sorted(still_on) if without_them != widest_survived else []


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
