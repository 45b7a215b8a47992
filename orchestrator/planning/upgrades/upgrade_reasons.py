"""Adds the state of an unfinished upgrade to the plan, and explains why it waits."""

from collections.abc import Iterator
from dataclasses import replace

from orchestrator.model.daemons.upgrade import Upgrade
from orchestrator.model.facts import Facts
from orchestrator.model.plan import Plan, Reason
from orchestrator.model.spec import CephClusterSpec
from orchestrator.planning.upgrades import (
    autoscaler,
    insecure_keys,
    multisite,
    parts,
    releases,
    version_warnings,
)
from orchestrator.shared import wording


def add_to_plan(spec: CephClusterSpec, plan: Plan, facts: Facts) -> Plan:
    """Return the plan with the upgrade's progress, its obstacles, and notices about versions."""
    notices = (
        *version_warnings.notices(spec, facts),
        *autoscaler.notices(facts),
        *multisite.notices(facts),
        *insecure_keys.notices(spec, facts),
    )
    plan = replace(plan, notices=(*plan.notices, *notices))
    if facts.upgrade is None:
        return plan
    reasons = (
        Reason(code=one.code, message=one.message, transient=one.transient)
        for one in facts.upgrade.obstacles
    )
    return replace(plan, upgrade=facts.upgrade, blocked=(*reasons, *plan.blocked))


def block_if_upgrade_unfinished(plan: Plan, facts: Facts) -> Plan:
    """Add a blocking reason if the plan has no steps, but the upgrade is not finished.

    Otherwise the plan would count as converged while daemons still run another version.
    """
    upgrade = plan.upgrade
    if upgrade is None or upgrade.obstacles or plan.steps or plan.asks:
        return plan
    if plan.restarts and plan.restarts.waiting:
        return plan  # it has Ceph's reason for each OSD
    causes = wording.join_limited(list(_causes(upgrade, facts)))
    text = f"the upgrade to Ceph {upgrade.target} waits for {causes}"
    reason = Reason(code="UpgradeWaits", message=text, transient=True)
    return replace(plan, blocked=(*plan.blocked, reason))


def _causes(upgrade: Upgrade, facts: Facts) -> Iterator[str]:
    part = next(one for one in upgrade.parts if one.type is upgrade.current)
    for host, daemon in facts.daemons(part.type):
        if daemon.name not in part.waiting:
            continue
        if daemon.left_alone:
            yield f"{daemon.name} (it is marked to be left alone)"
        elif releases.parse_version(host.ceph_version) != releases.parse_version(upgrade.target):
            yield f"{daemon.name} ({host.name} has the packages of {host.ceph_version})"
        else:
            yield daemon.name
    unknown = parts.without_version(part.type, facts)
    yield from (f"{name} (its admin socket does not tell its version)" for name in unknown)
    if part.unseen > len(unknown):
        daemons = wording.pluralize(part.unseen - len(unknown), f"{part.type} daemon")
        yield f"{daemons} that only Ceph knows of (`ceph {part.type} metadata` names the hosts)"
