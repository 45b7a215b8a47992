"""Explains why a host was chosen for a type of daemon, or why it was not."""

from collections.abc import Iterator, Sequence

from orchestrator.model.daemons import supervisor
from orchestrator.model.daemons.placements import PlacementDecision, PlacementResult
from orchestrator.model.facts import DaemonType, Facts, Host
from orchestrator.model.names import HostName
from orchestrator.model.plan import Action, Plan
from orchestrator.model.spec import CephClusterSpec
from orchestrator.planning.disks.disk_inventory import DiskInventory
from orchestrator.planning.hosts import cluster_hosts, host_names
from orchestrator.planning.identity import foreign_hosts
from orchestrator.planning.placement.host_rules import Rules

Finding = tuple[PlacementResult, str]
"""The result for one host, and the reason for it.

HOLDS: the host has such a daemon and keeps it. LEAVES: it has one, but may not keep it.
CHOSEN: it gets a new one. FITS: it is eligible, but gets none. EXCLUDED: it is not eligible.
"""


def explain(spec: CephClusterSpec, facts: Facts, plan: Plan) -> tuple[PlacementDecision, ...]:
    """Explain for each host why it does or does not get mons, mgrs and OSDs.

    For each type of daemon, the hosts are in inventory order.
    """
    # Leave out unrelated hosts. Hosts of another cluster count as unreachable.
    usable, _ = foreign_hosts.exclude(cluster_hosts.drop_unrelated_hosts(facts))
    spec = host_names.resolve_in_spec(spec, usable)
    disk_inventory = DiskInventory(spec=spec, facts=usable, fsid=plan.fsid)
    return (
        *_explain_daemon_type(Rules(spec=spec, facts=usable, kind=DaemonType.MON), plan),
        *_explain_daemon_type(Rules(spec=spec, facts=usable, kind=DaemonType.MGR), plan),
        *_explain_osds(disk_inventory),
        *(
            PlacementDecision(daemon=kind, host=name, result=PlacementResult.EXCLUDED, reason=why)
            for name, why in cluster_hosts.unrelated_hosts(facts)
            for kind in (DaemonType.MON, DaemonType.MGR, DaemonType.OSD)
        ),
    )


def _explain_daemon_type(rules: Rules, plan: Plan) -> Iterator[PlacementDecision]:
    new_daemons_by_host = _chosen_hosts(rules.kind, plan)
    hosts = rules.facts.hosts
    chosen_hosts = [hosts[name] for name in new_daemons_by_host if name in hosts]
    score_texts = _score_texts(rules)
    for host in hosts.values():
        result, reason = _unreachable_finding(host) or _finding(
            rules, host, new_daemons_by_host, chosen_hosts
        )
        if result in {PlacementResult.CHOSEN, PlacementResult.FITS}:
            reason += score_texts.get(host.name, "")
        yield PlacementDecision(daemon=rules.kind, host=host.name, result=result, reason=reason)


def _chosen_hosts(kind: DaemonType, plan: Plan) -> dict[HostName, list[str]]:
    """Return the hosts that get new daemons of this kind, with the names of these daemons."""
    chosen: dict[HostName, list[str]] = {}
    for change in plan.changes:
        if change.action is Action.CREATE and change.host and change.subject.noun is kind:
            chosen.setdefault(change.host, []).append(str(change.subject))
    return chosen


def _unreachable_finding(host: Host) -> Finding | None:
    return None if host.reachable else (PlacementResult.UNKNOWN, host.error or "unreachable")


def _finding(
    rules: Rules,
    host: Host,
    new_daemons_by_host: dict[HostName, list[str]],
    chosen_hosts: Sequence[Host],
) -> Finding:
    """Explain why a reachable host does or does not have a mon or mgr.

    `rules.eviction_reason` says why a daemon must leave the host, and `rules.refusal_reason` why
    the host may not get a new one. Both are empty if there is no such reason.
    """
    existing = [
        str(daemon.name) for daemon in host.daemons_of(rules.kind) if daemon.data or daemon.running
    ]
    if existing:
        why = rules.eviction_reason(host)
        names = ", ".join(existing)
        return (
            (PlacementResult.LEAVES, f"{names}: {why}") if why else (PlacementResult.HOLDS, names)
        )
    if host.name in new_daemons_by_host:
        return PlacementResult.CHOSEN, ", ".join(new_daemons_by_host[host.name])
    why = rules.refusal_reason(host, chosen_hosts) or _missing_program(rules.kind, host)
    return (PlacementResult.EXCLUDED, why) if why else (PlacementResult.FITS, "not needed")


def _missing_program(kind: DaemonType, host: Host) -> str:
    program = kind.traits.program
    return "" if supervisor.can_run(host, program) else f"{program} is not installed"


def _score_texts(rules: Rules) -> dict[HostName, str]:
    """Return each host's scheduling score, as text.

    The result is empty if all hosts have the same score.
    """
    hosts = tuple(rules.facts.hosts.values())
    scores = rules.scores(hosts)
    best = max(scores, default=0)
    if best == min(scores, default=0):
        return {}
    return {
        host.name: f", score {score} of {best}" for host, score in zip(hosts, scores, strict=True)
    }


def _explain_osds(disk_inventory: DiskInventory) -> Iterator[PlacementDecision]:
    for host in disk_inventory.facts.hosts.values():
        result, reason = _unreachable_finding(host) or _disk_finding(disk_inventory, host)
        yield PlacementDecision(daemon=DaemonType.OSD, host=host.name, result=result, reason=reason)


def _disk_finding(disk_inventory: DiskInventory, host: Host) -> Finding:
    # There is one decision for each device: which OSDs it has, and whether it is `wanted` for more.
    decisions = disk_inventory.decisions[host.name]
    existing = sorted({osd for decision in decisions for osd in decision.osds})
    new_count = sum(1 for decision in decisions if decision.wanted)
    why = disk_inventory.exclusion_reason(host)
    if new_count:
        return PlacementResult.CHOSEN, f"{new_count} device{'s' if new_count > 1 else ''} selected"
    if existing:
        names = ", ".join(f"osd.{osd}" for osd in existing)
        return PlacementResult.HOLDS, f"{names}; no new ones: {why}" if why else names
    return (
        (PlacementResult.EXCLUDED, why) if why else (PlacementResult.FITS, "no device is selected")
    )
