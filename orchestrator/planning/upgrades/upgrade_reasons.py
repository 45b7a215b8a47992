"""Adds an unfinished upgrade to the plan, and says why it stands still."""

from collections.abc import Iterator
from dataclasses import replace

from orchestrator.model import wording
from orchestrator.model.facts import Facts
from orchestrator.model.plan import Plan, Reason
from orchestrator.model.upgrade import Upgrade
from orchestrator.planning.upgrades import parts, releases

SHOWN = 8


def added(plan: Plan, facts: Facts) -> Plan:
    """Return the plan with the path of the upgrade, and with its obstacles."""
    if facts.upgrade is None:
        return plan
    reasons = (
        Reason(code=one.code, message=one.message, transient=one.transient)
        for one in facts.upgrade.obstacles
    )
    return replace(plan, upgrade=facts.upgrade, blocked=(*reasons, *plan.blocked))


def never_converged(plan: Plan, facts: Facts) -> Plan:
    """Block a plan that has nothing to do although daemons still have another version."""
    upgrade = plan.upgrade
    if upgrade is None or upgrade.obstacles or plan.steps or plan.asks:
        return plan
    if plan.restarts and plan.restarts.waiting:
        return plan  # it has Ceph's reason for each OSD
    causes = wording.some(list(_causes(upgrade, facts)), SHOWN)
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
        elif releases.version(host.ceph_version) != releases.version(upgrade.target):
            yield f"{daemon.name} ({host.name} has the packages of {host.ceph_version})"
        else:
            yield daemon.name
    unknown = parts.without_version(part.type, facts)
    yield from (f"{name} (its admin socket does not tell its version)" for name in unknown)
    if part.unseen > len(unknown):
        daemons = wording.counted(part.unseen - len(unknown), f"{part.type} daemon")
        yield f"{daemons} that only Ceph knows of (`ceph {part.type} metadata` names the hosts)"
