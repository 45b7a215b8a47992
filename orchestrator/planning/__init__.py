"""Computes the plan: the steps that bring the cluster to the state in the manifest.

The plan depends only on the manifest and the facts: no client, clock, file or logger is imported
here. The cluster is identified first, before any step is planned. Then mons, options, mgrs and OSDs
are planned, in the order in which Ceph needs them.
"""

from collections.abc import Collection, Iterator
from dataclasses import replace

from orchestrator.model.facts import DaemonType, Facts
from orchestrator.model.names import Fsid, HostName
from orchestrator.model.plan import Plan, Reason, Step
from orchestrator.model.spec import CephClusterSpec
from orchestrator.planning import (
    facts_after_steps,
    firewall,
    joined_steps,
    locks,
    takeover,
    unbuilt,
)
from orchestrator.planning.adoption import first_step
from orchestrator.planning.config import config, moved_options, osd_faults
from orchestrator.planning.context import Context
from orchestrator.planning.daemons import mon_release, readiness
from orchestrator.planning.deletion import deletion_order
from orchestrator.planning.disks.survey import Survey
from orchestrator.planning.disks.unmatched import unmatched
from orchestrator.planning.explanations import explain
from orchestrator.planning.hosts import cluster_hosts, host_names
from orchestrator.planning.identity import data_dir, foreign_hosts, mon_folders, other_clusters
from orchestrator.planning.identity.identity import Fresh, Unknown, identify
from orchestrator.planning.keys import rotation
from orchestrator.planning.mgrs import dashboard, mgr_removal, mgrs
from orchestrator.planning.mons import mon_failover, mon_places, mon_stores, mons
from orchestrator.planning.mons.mon_places import electing
from orchestrator.planning.options import full_ratios, mgr_ports, mutes, resources
from orchestrator.planning.osds import osd_moves, osd_removal, osd_updates, osds
from orchestrator.planning.osds.drains import is_whole
from orchestrator.planning.placement import host_choice
from orchestrator.planning.retirement import in_service, retirement_plan
from orchestrator.planning.services import host_services, read_affinity
from orchestrator.planning.upgrades import turns, upgrade_reasons, upgrade_refusals
from orchestrator.planning.users import bootstrap_users, csi_users

__all__ = ["electing", "explain", "first_mons", "is_whole", "locks", "plan", "survey", "unmatched"]

NO_MON_HOST = Reason(
    code="NoMonHost",
    message="the cluster exists and none of its mons is on a host of the inventory that answers; "
    "add the hosts of its mons, or bring them back",
)

FIRST_QUORUM = Reason(
    code="NoQuorum",
    message="the mons have no quorum yet; everything else is planned once they have one",
)


def plan(
    spec: CephClusterSpec,
    facts: Facts,
    *,
    deleting: bool = False,
    despite: Collection[Fsid] = (),
) -> Plan:
    """Plans all steps that bring the cluster to the state in the manifest, in order.

    `Plan.blocked` says what prevents further steps. If `deleting` is true, the steps remove the
    cluster from the hosts. Its data is removed only if the manifest confirms that. Other clusters
    on the hosts do not block a new cluster if their fsids are in the list `despite`.
    """
    stop = tuple(_refusal_reasons(spec, facts, deleting=deleting))
    if stop:
        return Plan(blocked=stop)
    doubled = () if deleting else cluster_hosts.doubled(facts)
    noted = (*doubled, *cluster_hosts.notices(facts))
    if doubled and facts.cluster is None and not any(host.daemons for host in facts.hosts.values()):
        return Plan(blocked=doubled)
    facts = cluster_hosts.of(facts, deleting=deleting)
    if deleting:
        return deletion_order.plan(spec, facts)
    spec = host_names.resolved(spec, facts)
    usable, excluded = foreign_hosts.exclude(facts)
    known = frozenset(reason.host for reason in excluded)
    usable = turns.marked(spec, usable)
    found = _plan_create_or_update(spec, in_service.of(usable), known, despite)
    found = retirement_plan.added(spec, found, usable)
    found = upgrade_reasons.added(found, usable)
    found = first_step.prepended(found, usable)
    others = (reason for reason in found.blocked if reason.host not in known)
    return replace(found, blocked=(*excluded, *others), notices=(*noted, *found.notices))


def survey(spec: CephClusterSpec, facts: Facts) -> tuple[Survey, tuple[Reason, ...]]:
    """Decides for each disk whether it becomes an OSD, and reports the skipped hosts.

    This works even if the plan is blocked.
    """
    usable, excluded = foreign_hosts.exclude(cluster_hosts.of(facts))
    known = frozenset(reason.host for reason in excluded)
    candidates = host_choice.eligible(usable, DaemonType.MON)
    identity = identify(usable, [host for host in candidates if host.name not in known])
    stored = facts.identity.fsid if facts.identity else None
    fsid = stored if isinstance(identity, Unknown) else identity.fsid
    others = (reason for reason in silent(usable) if reason.host not in known)
    excluded = (*excluded, *cluster_hosts.doubled(facts))
    meant = host_names.resolved(spec, usable)
    return Survey(spec=meant, facts=usable, fsid=fsid), (*excluded, *others)


def first_mons(spec: CephClusterSpec, facts: Facts) -> tuple[HostName, ...]:
    """The hosts for the mons of a new cluster. Empty if the cluster cannot be created now."""
    if any(_refusal_reasons(spec, facts, deleting=False)):
        return ()
    usable, _ = foreign_hosts.exclude(cluster_hosts.of(facts))
    found = mon_places.locate(host_names.resolved(spec, usable), usable, Fresh(fsid=None))
    return tuple(dict.fromkeys(mon.host for mon in found.missing if mon.host))


def _plan_create_or_update(
    spec: CephClusterSpec,
    facts: Facts,
    excluded: Collection[HostName | None],
    despite: Collection[Fsid],
) -> Plan:
    """The plan for a cluster that is created or changed, but not deleted.

    `excluded` names hosts that another cluster or another tool uses. Nothing is done on these
    hosts, and they need not answer.
    """
    candidates = host_choice.eligible(facts, DaemonType.MON)
    contacts = [host for host in candidates if host.name not in excluded]
    identity = identify(facts, contacts, despite)
    if isinstance(identity, Unknown):
        return Plan(blocked=identity.reasons)
    found = mon_places.locate(spec, mon_stores.treated(facts), identity)
    begun = found.wanted if found.forming else ()
    busy = (
        *mon_folders.taken(facts, begun, despite),
        *other_clusters.busy_ports(facts, begun),
    )
    if busy:
        return Plan(blocked=(*busy, *silent(facts)), fsid=identity.fsid)
    if found.blocked and not found.contacts:
        return Plan(blocked=(*found.blocked, *silent(facts)), fsid=identity.fsid)
    if not mons.reachable_hosts(facts, found.contacts):
        return Plan(blocked=(NO_MON_HOST, *silent(facts)), fsid=identity.fsid)
    return _plan_steps_in_order(spec, facts, identity.fsid, found)


def _refusal_reasons(spec: CephClusterSpec, facts: Facts, *, deleting: bool) -> Iterator[Reason]:
    if spec.cleanup_policy.confirmation and not deleting:
        text = "spec.cleanupPolicy.confirmation is set: the cluster is waiting to be deleted"
        yield Reason(code="CleanupConfirmed", message=text)
    if spec.external.enable:
        text = "spec.external.enable asks for a connection to a cluster made elsewhere; that works "
        yield Reason(code="ExternalCluster", message=f"{text}only in Kubernetes")
    if not facts.hosts:
        yield Reason(code="NoHosts", message="there is no host, or no node")
    if not deleting:
        yield from unbuilt.refused(spec, facts)
        yield from data_dir.refused(spec, facts)
        yield from upgrade_refusals.refused(spec, facts)


def _plan_steps_in_order(
    spec: CephClusterSpec, seen: Facts, fsid: Fsid | None, found: mon_places.Mons
) -> Plan:
    facts = mon_stores.treated(seen)
    context = Context(
        spec=spec,
        facts=facts,
        fsid=fsid,
        mons=found.wanted,
        admin_host=mons.admin_host(facts, found.contacts),
    )
    context = replace(context, mgrs=mgr_ports.sharing(spec, facts, mgrs.places(context)))
    beginning = mons.Beginning(
        settings=(
            *config.for_new_cluster(
                spec, found.wanted, context.mgrs, mon_release.unknown_options(context)
            ),
            *osd_faults.settings(context),
        ),
        muting=mutes.planned(spec, None, csi_users.muted(spec, facts)),
        full_ratios=full_ratios.wanted(spec),
    )
    mon_steps = (
        *mon_stores.steps(seen, fsid, found, context.admin_host),
        *mons.steps(facts, fsid, found, beginning),
    )
    begun = Plan(
        steps=mon_steps,
        blocked=(
            *found.blocked,
            *mons.postponed(facts, fsid, found),
            *mon_stores.troubled(seen),
            *silent(facts),
            *unanswered(facts),
        ),
        notices=(*found.notices, *mon_failover.notices(spec, facts, found)),
        fsid=fsid,
        mons=context.mons,
        admin_host=context.admin_host,
    )
    if not found.forming and facts.cluster is None:
        return _plan_without_quorum(begun, facts)
    whole = _add_remaining_steps(begun, facts_after_steps.after(context, mon_steps), facts)
    return rotation.added(whole, context)


def _plan_without_quorum(begun: Plan, facts: Facts) -> Plan:
    """The plan while the mons have no quorum. It has only the steps for mons.

    Later steps need data from Ceph, and Ceph does not answer without a quorum. The plan has no
    admin host either. This prevents the steps for pools, which would create existing pools again.
    """
    begun = replace(begun, admin_host=None)
    if begun.steps:
        return replace(begun, notices=(*begun.notices, FIRST_QUORUM))
    return replace(begun, blocked=(*begun.blocked, _no_quorum(facts)))


def _add_remaining_steps(begun: Plan, context: Context, facts: Facts) -> Plan:
    """Adds all remaining steps to a plan that has only the steps for mons.

    `context` describes the state after the steps for mons. `facts` describe the present state.
    """
    settings = tuple(config.steps(context))
    restarted = {name for step in settings for name in step.restarts}
    mgr_steps: tuple[facts_after_steps.Foreseen, ...] = (
        *mgrs.steps(context),
        *mgr_removal.mgr_steps(context),
    )
    later = facts_after_steps.after(context, mgr_steps)
    disks = osds.planned(later)
    steps: tuple[Step, ...] = (
        *begun.steps,
        *settings,
        *moved_options.steps(context),
        *mgr_steps,
        *disks.steps,
        *osd_moves.steps(later),
        *osd_removal.steps(later),
        *bootstrap_users.steps(later, disks.steps),
    )
    joined = joined_steps.joined(host_services.added(context, steps), facts)
    return Plan(
        steps=(*joined, *mgrs.last_steps(context, restarted)),
        blocked=(
            *begun.blocked,
            *config.blocked(context),
            *mgrs.delayed_restarts(context),
            *readiness.starting(later),
            *dashboard.starting(context),
            *disks.blocked,
        ),
        notices=(
            *begun.notices,
            *firewall.notices(later, steps),
            *_notices(context, later, facts),
            *disks.notices,
        ),
        fsid=begun.fsid,
        mons=begun.mons,
        admin_host=begun.admin_host,
        devices=later.survey.devices,
        restarts=disks.restarts,
        asks=disks.asks,
        again=host_services.next_look(context),
    )


def _notices(context: Context, later: Context, facts: Facts) -> Iterator[Reason]:
    yield from takeover.notices(context, facts)
    yield from mgrs.notices(context)
    yield from config.notices(context)
    yield from resources.notices(context.spec)
    yield from osd_updates.Updates(context=later).notices
    yield from host_services.notices(context.spec, tuple(facts.hosts.values()))
    yield from csi_users.notices(context.spec, facts)
    yield from read_affinity.notices(context.spec, facts.hosts.values())


def silent(facts: Facts) -> Iterator[Reason]:
    """Reports each host that did not answer. Nothing can be done on such a host."""
    for host in facts.hosts.values():
        if not host.reachable:
            text = f"nothing is done on this host: {host.error or 'no answer'}"
            yield Reason(code=host.refusal, host=host.name, message=text)


def unanswered(facts: Facts) -> Iterator[Reason]:
    """Reports queries that Ceph did not answer. Steps that need the answers are not planned."""
    if facts.cluster and facts.cluster.unanswered:
        sections = ", ".join(facts.cluster.unanswered)
        why = "; ".join(facts.cluster.errors) or "no reason was given"
        text = f"Ceph did not answer these questions: {sections} ({why})"
        yield Reason(code="CephUnanswered", message=text, transient=True)


def _no_quorum(facts: Facts) -> Reason:
    states = ", ".join(
        f"mon.{mon.id} on {host.name} is {mon.mon_state or mon.active or 'unknown'}"
        for host, mon in facts.daemons(DaemonType.MON)
    )
    return Reason(
        code="NoQuorum",
        message=f"the mons have no quorum ({states}); nothing else is done until they have one",
        transient=True,
    )
