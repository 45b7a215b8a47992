"""Finds the risks that HEALTH_OK hides. `table` has the checks."""

from collections.abc import Iterator
from dataclasses import dataclass

from orchestrator.audit.findings import Finding, Seen, Severity
from orchestrator.audit.table import CHECKS
from orchestrator.model.daemons import survival
from orchestrator.model.derived import grouped
from orchestrator.model.disks.forecast import Forecast
from orchestrator.model.facts import Cluster, Facts
from orchestrator.planning.moves.what_if import Ask, Judge, LossVerdict

__all__ = ["METRIC", "METRIC_HELP", "Audit", "Severity", "audit", "is_known", "severities"]

METRIC = "ceph_orchestrator_audit_severity"
METRIC_HELP = "The worst finding of a check: 0 none, 1 hint, 2 warning, 3 critical"
_NOT_ASKED = Forecast(error="the PGs were not looked at")
_HEALINGS = 1
"""Recovery is worked out for so many losses of each level: those that leave the least room."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Audit:
    """The findings, the worst first. `unknown` says what could not be judged."""

    findings: tuple[Finding, ...]
    unknown: tuple[str, ...]


def audit(facts: Facts, cluster: Cluster, ask: Ask = lambda _question: _NOT_ASKED) -> Audit:
    """`ask` is called only if the rules of the pools leave a doubt."""
    judge, levels, told = Judge(facts, cluster), survival.levels(cluster), _NOT_ASKED
    losses = {
        level: [judge.by_rules([part]) for part in judge.representatives(level)] for level in levels
    }
    today, may_fill = judge.by_rules([]), _may_fill(cluster)
    if may_fill or any(x.damage.may_stop or x.damage.doubt for own in losses.values() for x in own):
        told = ask({"each": levels, "healings": _HEALINGS * may_fill})
    if not told.error:
        losses = {level: judge.each(level, told, ask) for level in levels}
    seen = Seen(facts=facts, cluster=cluster, judge=judge, today=today, losses=losses)
    findings = sorted(_findings(seen), key=lambda finding: -finding.severity)
    every = [verdict for own in losses.values() for verdict in own]
    return Audit(findings=tuple(findings), unknown=tuple(dict.fromkeys(_unknown(every, told))))


def severities(facts: Facts | None) -> dict[str, int]:
    """Return the value of the metric for each check, or nothing if Ceph has not answered."""
    if not (facts and facts.cluster and is_known(facts.cluster)):
        return {}
    found = {one.check.name: one.severity for one in audit(facts, facts.cluster).findings[::-1]}
    return {check.name: int(found.get(check.name, 0)) for check in CHECKS}


def is_known(cluster: Cluster) -> bool:
    return bool(cluster.osds and cluster.pools is not None and cluster.filesystems is not None)


def _may_fill(cluster: Cluster) -> bool:
    """If the smallest OSD could hold all data, no recovery can lack room."""
    usage = [one for one in (cluster.osd_usage or {}).values() if one.size]
    if not usage:
        return cluster.osd_usage is not None
    limit = cluster.full_ratios.get("backfillfull", 0) * min(one.size for one in usage)
    return sum(one.used for one in usage) >= limit


def _findings(seen: Seen) -> Iterator[Finding]:
    # In a cluster of ours, the finding's `field` stands in for the commands of cephadm.
    is_ours = any(daemon.record for host in seen.facts.hosts.values() for daemon in host.daemons)
    foreign = ("ceph orch ",) if is_ours else ()
    for check in CHECKS:
        for severity, own in grouped(check.find(seen), lambda found: found.severity).items():
            commands = dict.fromkeys(command for found in own for command in found.commands)
            yield Finding(
                check=check,
                severity=Severity(severity),
                evidence=tuple(dict.fromkeys(found.evidence for found in own)),
                commands=tuple(command for command in commands if not command.startswith(foreign)),
                affected=tuple(dict.fromkeys(name for found in own for name in found.affected)),
            )


def _unknown(verdicts: list[LossVerdict], told: Forecast) -> Iterator[str]:
    """What may stop or be lost is a finding already."""
    if told.error and told is not _NOT_ASKED:
        yield f"which PGs a loss hits, and whether there is capacity for them: {told.error}"
    for verdict in verdicts:
        if verdict.damage.healing and verdict.healing.unknown:
            yield f"whether a recovery has enough capacity: {verdict.healing.unknown}"
        yield from verdict.blind_spots
