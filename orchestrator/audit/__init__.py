"""Finds what is broken, and the risks that HEALTH_OK hides, for `orchestrator audit`.

The checks are listed in `table.py`. Many of them simulate a "loss": the failure of one OSD, host,
rack or other CRUSH bucket. "Healing" is Ceph's recovery after such a loss.
"""

from collections.abc import Iterator
from dataclasses import dataclass
from operator import attrgetter

from orchestrator.audit import capacity, health
from orchestrator.audit.findings import CheckInputs, Finding, Severity
from orchestrator.audit.remedy_review import RemedyReview
from orchestrator.audit.table import CHECKS
from orchestrator.model.daemons import survival
from orchestrator.model.derived import grouped
from orchestrator.model.disks.forecast import Forecast
from orchestrator.model.facts import Cluster, Facts
from orchestrator.planning.moves.what_if import Ask, LossEvaluator, LossResult, Outages
from orchestrator.shared.wording import join_limited

__all__ = [
    "METRIC",
    "METRIC_HELP",
    "Audit",
    "Severity",
    "audit",
    "is_known",
    "outages",
    "severities",
]

METRIC = "ceph_orchestrator_audit_severity"
METRIC_HELP = "The worst finding of a check: 0 none, 1 hint, 2 warning, 3 critical"
_MAX_NAMES = 3
_NO_FORECAST = Forecast(error="the PGs were not looked at")


@dataclass(frozen=True, slots=True, kw_only=True)
class Audit:
    """The findings, the worst first. `unknown` says what could not be evaluated."""

    findings: tuple[Finding, ...]
    unknown: tuple[str, ...]


def audit(
    facts: Facts,
    cluster: Cluster,
    ask: Ask = lambda _question: _NO_FORECAST,
    *,
    advises_hints: bool = True,
) -> Audit:
    """Run all checks.

    `ask` sends a question to Ceph and returns a forecast of where the PGs would be. It is called
    only if the CRUSH rules are not enough to decide, or a remedy moves data. Without
    `advises_hints`, hints get no commands, which saves forecasts.
    """
    evaluator = LossEvaluator(facts, cluster)
    levels = survival.levels(cluster)
    forecast = _NO_FORECAST
    # First estimate each loss from the CRUSH rules. A `part` is an OSD or a bucket, and OSDs that
    # the rules treat alike have one representative.
    losses = {
        level: [evaluator.estimate_from_rules([part]) for part in evaluator.representatives(level)]
        for level in levels
    }
    # Ask for a forecast if a recovery may not fit, a pool may stop, or the estimate is in `doubt`.
    may_fill = _may_fill(cluster)
    damages = (loss.damage for results in losses.values() for loss in results)
    if may_fill or any(damage.may_stop or damage.doubt for damage in damages):
        # Simulate only the recoveries that may overfill an OSD, or none at all.
        recoveries = {"only_overfull": True} if may_fill else {"healings": 0}
        question = {**evaluator.question_about_each(levels), **recoveries}
        limit = capacity.recovery_limit(cluster)
        if limit < round(cluster.full_ratios.get("backfillfull", 0), 3):
            question["ratios"] = {"backfillfull_ratio": limit}
        forecast = ask(question)
    if not forecast.error:
        losses = {level: evaluator.evaluate_each(level, forecast) for level in levels}
    today = _without_loss(cluster, evaluator, ask)
    inputs = CheckInputs(
        facts=facts, cluster=cluster, evaluator=evaluator, today=today, losses=losses
    )
    findings = list(_findings(inputs, ask, advises_hints=advises_hints))
    all_results = [result for results in losses.values() for result in results]
    return Audit(
        findings=tuple(findings), unknown=tuple(dict.fromkeys(_unevaluated(all_results, forecast)))
    )


def outages(facts: Facts, cluster: Cluster, evaluator: LossEvaluator, ask: Ask) -> Outages:
    """Return what is stopped today, by the same checks as the audit. `what-if` uses this."""
    today = _without_loss(cluster, evaluator, ask)
    inputs = CheckInputs(facts=facts, cluster=cluster, evaluator=evaluator, today=today, losses={})
    problems = [
        *health.stopped_cluster(inputs),
        *health.stopped_pools(inputs),
        *health.stopped_filesystems(inputs),
        *health.stopped_stores(inputs),
    ]
    # A full pool is only a warning, as its quota may be meant. Its writers are stopped anyway.
    certain = [problem for problem in problems if problem.severity is Severity.CRITICAL]
    certain += health.full_pools(cluster)
    return Outages(
        certain=tuple(problem.evidence for problem in certain),
        possible=tuple(problem.evidence for problem in problems if problem not in certain),
    )


def _without_loss(cluster: Cluster, evaluator: LossEvaluator, ask: Ask) -> LossResult:
    """Evaluate the cluster as it is. The PGs are queried only if some of them may be stopped."""
    by_rules = evaluator.estimate_from_rules([])
    if all(osd.up for osd in cluster.osds) and not by_rules.damage.may_stop:
        return by_rules
    result, _ = evaluator.evaluate_loss([], ask)
    return result


def severities(facts: Facts | None) -> dict[str, int]:
    """Return the value of the metric for each check, or nothing if Ceph has not answered."""
    if not (facts and facts.cluster and is_known(facts.cluster)):
        return {}
    # The findings are reversed, so that the worst one of a check overwrites the others.
    by_check = {
        finding.check.name: finding.severity
        for finding in reversed(audit(facts, facts.cluster).findings)
    }
    return {check.name: int(by_check.get(check.name, 0)) for check in CHECKS}


def is_known(cluster: Cluster) -> bool:
    """Return whether the cluster has OSDs, and Ceph has listed its pools and filesystems."""
    return bool(cluster.osds and cluster.pools is not None and cluster.filesystems is not None)


def _may_fill(cluster: Cluster) -> bool:
    """Return whether a recovery might run out of space.

    That is impossible if all data fits on the smallest OSD. `osd_usage` is None if the usage was
    not read because the pools are nearly empty. If it has no sizes, assume that space may run out.
    """
    usage = [osd for osd in (cluster.osd_usage or {}).values() if osd.size]
    if not usage:
        return cluster.osd_usage is not None
    limit = capacity.recovery_limit(cluster) * min(osd.size for osd in usage)
    return sum(osd.used for osd in usage) >= limit


def _findings(inputs: CheckInputs, ask: Ask, *, advises_hints: bool) -> Iterator[Finding]:
    """Yield the findings, the worst first. Their remedies get the free capacity in that order."""
    # If we manage the cluster, omit `ceph orch` commands: the user edits the manifest instead.
    # A daemon has a `config_hash` only if we have set it up.
    is_ours = any(
        daemon.config_hash for host in inputs.facts.hosts.values() for daemon in host.daemons
    )
    allows_cephadm = not is_ours and inputs.cluster.details.has_cephadm is not False
    review = RemedyReview(inputs.cluster, ask, allows_cephadm=allows_cephadm)
    groups = [
        (check, severity, problems)
        for check in CHECKS
        for severity, problems in grouped(check.find(inputs), attrgetter("severity")).items()
    ]
    groups.sort(key=lambda group: group[1], reverse=True)  # by severity
    for check, severity, problems in groups:
        suggestions = [command for problem in problems for command in problem.commands]
        advice = review.advise(suggestions if advises_hints or severity > Severity.HINT else ())
        yield Finding(
            check=check,
            severity=severity,
            evidence=tuple(dict.fromkeys(problem.evidence for problem in problems)),
            affected=tuple(
                dict.fromkeys(name for problem in problems for name in problem.affected)
            ),
            commands=tuple(advice.commands),
            effects=tuple(advice.effects),
            prerequisites=tuple(advice.prerequisites),
        )


def _unevaluated(results: list[LossResult], forecast: Forecast) -> Iterator[str]:
    """Yield what could not be evaluated. Possible outages and data loss are findings instead.

    `healing.unknown` says why the recovery from a loss could not be simulated. `blind_spots` are
    texts about missing facts that could change a result.
    """
    if forecast.error and forecast is not _NO_FORECAST:
        yield f"which PGs a loss hits, and whether there is capacity for them: {forecast.error}"
    untried = (result for result in results if result.damage.healing and result.healing.unknown)
    for why, same_reason in grouped(untried, lambda result: result.healing.unknown).items():
        # The levels go from OSDs to racks, and the largest losses matter most.
        parts = join_limited([str(result.lost[0]) for result in reversed(same_reason)], _MAX_NAMES)
        which = "" if forecast.error else f" (not tried: {parts})"
        yield f"whether a recovery has enough capacity: {why}{which}"
    for result in results:
        yield from result.blind_spots
