"""Reports the state of an unfinished upgrade, and explains why it waits."""

from collections.abc import Iterable, Iterator
from dataclasses import replace

from orchestrator.model.daemons import roster
from orchestrator.model.daemons.upgrade import Part, Upgrade
from orchestrator.model.derived import grouped
from orchestrator.model.disks import decommissioning
from orchestrator.model.facts import Daemon, DaemonType, Facts, Host
from orchestrator.model.plan import Plan, Reason
from orchestrator.model.view import View
from orchestrator.planning.inputs import Inputs
from orchestrator.planning.proposals import NOTHING, Proposal
from orchestrator.planning.upgrades import (
    autoscaler,
    insecure_keys,
    multisite,
    parts,
    passing_causes,
    releases,
    upgrade_blockers,
    version_warnings,
)
from orchestrator.shared import daemon_types, wording


def propose(inputs: Inputs) -> Proposal:
    """Report the upgrade's progress and blockers, and give notices about versions."""
    if inputs.location.is_refused:  # the manifest cannot be applied at all
        return NOTHING
    # `views.cluster_hosts` has the facts of this cluster's hosts, and the state of the upgrade.
    spec, view = inputs.spec, inputs.views.cluster_hosts
    blockers = view.upgrade.blockers if view.upgrade else ()
    # If a maintenance holds the upgrade, it is of no use to wait for its other blockers either.
    is_held = view.upgrade is not None and upgrade_blockers.awaits_maintenance(
        spec, view, _current_part(view.upgrade)
    )
    # The same holds if only the admin can let it go on, as during a pause.
    needs_admin = not all(blocker.transient for blocker in blockers)
    return Proposal(
        # `stops_upgrade` means that a host cannot get its packages, so the upgrade cannot begin.
        upgrade=None if inputs.packages.stops_upgrade else _with_uncounted(view),
        blocked=tuple(
            Reason(
                code=blocker.code,
                message=blocker.message,
                transient=blocker.transient,
                awaits_upgrade=needs_admin and blocker.transient,
                awaits_maintenance=is_held and blocker.transient,
            )
            for blocker in blockers
        ),
        report_first=True,  # these blockers cause those of other planners
        notices=(
            *version_warnings.notices(spec, view),
            *autoscaler.notices(view),
            *multisite.notices(view),
            *insecure_keys.notices(spec, view),
        ),
    )


def _with_uncounted(view: View) -> Upgrade | None:
    """Return the upgrade with the daemons and hosts that its numbers leave out or do not name."""
    if view.upgrade is None:
        return None
    hosts = tuple(host.name for host in view.hosts.values() if not host.reachable)
    rows = [*roster.rows(view), *_lost_mirror_daemons(view)]
    uncounted = tuple(_uncounted(view.upgrade, rows, view))
    daemons = (daemon for host in view.hosts.values() for daemon in host.daemons)
    accounted_for = {*uncounted, *(daemon.name for daemon in daemons if daemon.version)}
    return replace(
        view.upgrade,
        unreachable_hosts=() if view.platform.places_daemons else hosts,  # the API lists all pods
        uncounted=uncounted,
        without_version=tuple(row.name for row in rows if row.name not in accounted_for),
    )


def _lost_mirror_daemons(facts: Facts) -> Iterator[roster.Row]:
    """Yield the mirror daemons that have a cephx user, but are on no host that answers.

    The roster lacks them. A user may outlive its daemon, so it counts only while a host is missing.
    """
    if facts.cluster is None or all(host.reachable for host in facts.hosts.values()):
        return
    seen = {daemon.name for host in facts.hosts.values() for daemon in host.daemons}
    for user in facts.cluster.auth:
        names, daemon_id = daemon_types.parse_entity(user.entity)
        is_mirror = names.name in {DaemonType.RBD_MIRROR, DaemonType.FS_MIRROR}
        if is_mirror and names.entity(daemon_id) == user.entity:
            row = roster.Row(type=DaemonType(names.name), id=daemon_id)
            if row.name not in seen:
                yield row


def _uncounted(upgrade: Upgrade, all_rows: Iterable[roster.Row], facts: Facts) -> Iterator[str]:
    """Yield the daemons that are down on no reachable host, and the OSDs that are down and out."""
    dead_osds = parts.dead_osds(facts.cluster) if facts.cluster else set()
    if not dead_osds and all(host.reachable for host in facts.hosts.values()):
        return
    totals = {part.type: part.total for part in upgrade.parts}
    for kind, rows in grouped(all_rows, lambda row: row.type).items():
        # Ceph keeps the versions of some daemons that are down, such as mons. These do count.
        if len(rows) > totals.get(kind, 0):
            yield from (
                row.name for row in rows if row.name in dead_osds or not (row.host or row.serves)
            )


def waiting_reasons(plan: Plan, facts: Facts) -> Iterator[Reason]:
    """Say what the upgrade waits for, if it is not finished and the plan has nothing to do.

    Otherwise the plan would count as converged while daemons still run another version.
    """
    upgrade = plan.upgrade
    if upgrade is None or upgrade.blockers or plan.steps or plan.needs_ok_to_stop:
        return
    if plan.restarts and plan.restarts.waiting:
        return  # the plan already has Ceph's reason for each waiting OSD
    causes = wording.join_limited(list(_causes(upgrade, facts)))
    text = f"the upgrade to Ceph {upgrade.target} waits for {causes}"
    # A waiting run shows only the blockers that time can end, so this one must name the others.
    holds = (why for why in plan.blocked if why.code == "RestartWaits" and not why.transient)
    text += next((f" ({why.message})" for why in holds), "")
    is_held = any(why.awaits_maintenance for why in plan.blocked) or any(
        decommissioning.is_in_maintenance(host, facts)
        for host, _ in _waiting_daemons(upgrade, facts)
    )
    if upgrade.current is DaemonType.MON and _current_part(upgrade).unseen:
        # Ceph goes on counting the old version of a mon that is down.
        is_held |= bool(passing_causes.stopped_for_maintenance(DaemonType.MON, View.of(facts)))
    yield Reason(code="UpgradeWaits", message=text, transient=True, awaits_maintenance=is_held)


def _current_part(upgrade: Upgrade) -> Part:
    return next(part for part in upgrade.parts if part.type is upgrade.current)


def _waiting_daemons(upgrade: Upgrade, facts: Facts) -> Iterator[tuple[Host, Daemon]]:
    """Yield the daemons whose turn it is, and that still have an old version."""
    part = _current_part(upgrade)
    names = set(part.waiting)
    return ((host, daemon) for host, daemon in facts.daemons(part.type) if daemon.name in names)


def _causes(upgrade: Upgrade, facts: Facts) -> Iterator[str]:
    """Yield a text for each daemon, or group of daemons, that the upgrade waits for.

    An upgrade has one `part` for each daemon type, and `upgrade.current` is the type whose turn it
    is. `part.waiting` names the daemons that have an old version. `part.unseen` counts further old
    daemons that Ceph reports, for example on unreachable hosts.
    """
    part = _current_part(upgrade)
    for host, daemon in _waiting_daemons(upgrade, facts):
        if decommissioning.is_in_maintenance(host, facts):
            yield f"{daemon.name} ({host.name} is in maintenance)"
        elif daemon.has_do_not_reconcile_label:
            yield f"{daemon.name} (it is marked to be left alone)"
        elif releases.parse_version(host.ceph_version) != releases.parse_version(upgrade.target):
            yield f"{daemon.name} ({host.name} has the packages of {host.ceph_version})"
        else:
            yield daemon.name
    without_version = parts.without_version(part.type, facts)
    yield from (f"{name} (its admin socket does not tell its version)" for name in without_version)
    unseen = max(0, part.unseen - len(without_version))
    # Ceph counts the old process of one of our daemons for a while, even beside the new process.
    restarting = unseen if parts.are_all_ours(part.type, facts) else min(unseen, part.restarting)
    if restarting:
        yield f"the restart of {wording.pluralize(restarting, f'{part.type} daemon')}"
    if unseen > restarting:
        daemons = wording.pluralize(unseen - restarting, f"{part.type} daemon")
        whose = "only Ceph knows of"
        if unreachable := [host.name for host in facts.hosts.values() if not host.reachable]:
            whose = f"may be on an unreachable host: {wording.join_limited(unreachable)}"
        yield f"{daemons} that {whose} (`ceph {part.type} metadata` names the hosts)"
