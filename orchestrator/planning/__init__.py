"""Computes the plan: the steps that bring the cluster to the state in the manifest.

The plan depends only on the manifest and the facts: no client, clock, file or logger is imported
here. The cluster is identified first, before any step is planned. Then mons, options, mgrs and OSDs
are planned, in the order in which Ceph needs them.
"""

from collections.abc import Collection, Iterator
from dataclasses import replace

from orchestrator.model.daemons import supervisor
from orchestrator.model.facts import DaemonType, Facts
from orchestrator.model.names import Fsid, HostName
from orchestrator.model.plan import Plan, Reason, Step
from orchestrator.model.spec import CephClusterSpec
from orchestrator.planning import (
    budgets,
    facts_after_steps,
    firewall,
    gate,
    joined_steps,
    locks,
    stretch,
    takeover,
    unbuilt,
)
from orchestrator.planning.config import config, moved_options, osd_faults
from orchestrator.planning.context import Context
from orchestrator.planning.daemons import (
    deleted_claims,
    mon_release,
    readiness,
    upgrade_restarts,
)
from orchestrator.planning.deletion import deletion_order
from orchestrator.planning.disks.survey import Survey
from orchestrator.planning.disks.unmatched import unmatched
from orchestrator.planning.explanations import explain
from orchestrator.planning.handover import first_step
from orchestrator.planning.hosts import cluster_hosts, host_names
from orchestrator.planning.identity import data_dir, foreign_hosts, mon_folders, other_clusters
from orchestrator.planning.identity.identity import Fresh, Unknown, identify
from orchestrator.planning.keys import rotation
from orchestrator.planning.mgrs import dashboard, mgr_removal, mgrs
from orchestrator.planning.mons import failover_notices, mon_claims, mon_places, mon_stores, mons
from orchestrator.planning.mons.mon_places import electing
from orchestrator.planning.network import osd_networks
from orchestrator.planning.options import full_ratios, mgr_ports, mutes, resources
from orchestrator.planning.osds import (
    lockboxes,
    osd_memory,
    osd_moves,
    osd_removal,
    osd_updates,
    osds,
    passphrases,
)
from orchestrator.planning.placement import host_choice
from orchestrator.planning.recovery import census
from orchestrator.planning.retirement import in_service, retirement_plan
from orchestrator.planning.services import host_services, read_affinity
from orchestrator.planning.stop_consent import is_whole
from orchestrator.planning.upgrades import autoscaler, upgrade_reasons, upgrade_refusals
from orchestrator.planning.users import (
    bootstrap_users,
    csi_users,
    leftover_keys,
    unfinished_creation,
)

__all__ = ["electing", "explain", "first_mons", "is_whole", "locks", "plan", "survey", "unmatched"]

NO_MON_HOST = Reason(
    code="NoMonHost",
    message="the cluster exists and none of its mons is on a reachable host of the inventory; "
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
    """Plan all steps that bring the cluster to the state in the manifest, in order.

    If some steps are not possible now, `Plan.blocked` gives the reasons.

    - `facts`: to plan an upgrade, pass them through `turns.mark_daemons_for_upgrade` first
    - `deleting`: plan the removal of the cluster from the hosts. The data is removed only
      if the manifest has the cleanup confirmation.
    - `despite`: fsids of other clusters; create a new cluster even if these are found
    """
    facts = in_service.with_turns(facts)
    return gate.admit(propose(spec, facts, deleting=deleting, despite=despite), spec, facts)


def propose(
    spec: CephClusterSpec,
    facts: Facts,
    *,
    deleting: bool,
    despite: Collection[Fsid],
    names_to_lose: frozenset[str] = frozenset(),
) -> Plan:
    """Like `plan`, for a caller that adds steps and asks the gate afterwards."""
    stop = tuple(_refusal_reasons(spec, facts, deleting=deleting))
    endangered = tuple(deleted_claims.notices(facts))
    if stop:
        return Plan(blocked=stop, notices=endangered)
    doubled = () if deleting else cluster_hosts.duplicate_machine_reasons(facts)
    noted = (
        *endangered,
        *doubled,
        *cluster_hosts.notices(facts),
        *census.unfinished_notices(facts),
    )
    if doubled and facts.cluster is None and not any(host.daemons for host in facts.hosts.values()):
        return Plan(blocked=doubled)
    facts = cluster_hosts.drop_unrelated_hosts(facts, deleting=deleting)
    if deleting:
        return deletion_order.plan(spec, facts)
    spec = host_names.resolve_in_spec(spec, facts)
    usable, excluded = foreign_hosts.exclude(facts)
    known = frozenset(reason.host for reason in excluded)
    found = _plan_create_or_update(
        spec, in_service.without_leavers(usable), known, despite, names_to_lose
    )
    found = stretch.add_to_plan(spec, found, usable)
    found = retirement_plan.add_to_plan(spec, found, usable)
    found = upgrade_restarts.mark_plain_restarts(found, usable)
    found = autoscaler.hold_before_restarts(found, usable)
    found = upgrade_reasons.add_to_plan(spec, found, usable)
    found = first_step.prepend_adoption_step(found, usable)
    others = (reason for reason in found.blocked if reason.host not in known)
    return replace(found, blocked=(*excluded, *others), notices=(*noted, *found.notices))


def survey(spec: CephClusterSpec, facts: Facts) -> tuple[Survey, tuple[Reason, ...]]:
    """Decide for each disk whether it becomes an OSD, and report the skipped hosts.

    This works even if a problem prevents the planning of any steps.
    """
    usable, excluded = foreign_hosts.exclude(cluster_hosts.drop_unrelated_hosts(facts))
    known = frozenset(reason.host for reason in excluded)
    candidates = host_choice.eligible_hosts(usable, DaemonType.MON)
    identity = identify(usable, [host for host in candidates if host.name not in known])
    stored = facts.identity.fsid if facts.identity else None
    fsid = stored if isinstance(identity, Unknown) else identity.fsid
    others = (reason for reason in unreachable_host_reasons(usable) if reason.host not in known)
    excluded = (*excluded, *cluster_hosts.duplicate_machine_reasons(facts))
    meant = host_names.resolve_in_spec(spec, usable)
    return Survey(spec=meant, facts=usable, fsid=fsid), (*excluded, *others)


def first_mons(spec: CephClusterSpec, facts: Facts) -> tuple[HostName, ...]:
    """Return the hosts for the mons of a new cluster.

    The result is empty if the cluster cannot be created now.
    """
    if any(_refusal_reasons(spec, facts, deleting=False)):
        return ()
    usable, _ = foreign_hosts.exclude(cluster_hosts.drop_unrelated_hosts(facts))
    found = mon_places.locate(host_names.resolve_in_spec(spec, usable), usable, Fresh(fsid=None))
    return tuple(dict.fromkeys(mon.host for mon in found.missing if mon.host))


def _plan_create_or_update(
    spec: CephClusterSpec,
    facts: Facts,
    excluded: Collection[HostName | None],
    tolerated_fsids: Collection[Fsid],
    names_to_lose: frozenset[str],
) -> Plan:
    """Return the plan that creates or updates the cluster.

    The hosts in `excluded` belong to another cluster or another tool. The plan does not
    change these hosts, and they may be unreachable.
    """
    candidates = host_choice.eligible_hosts(facts, DaemonType.MON)
    contacts = [host for host in candidates if host.name not in excluded]
    identity = identify(facts, contacts, tolerated_fsids)
    if isinstance(identity, Unknown):
        unread = {reason.code for reason in identity.reasons} == {"ClusterStateUnknown"}
        hopeless = (
            unread and all(host.reachable for host in contacts) and census.hopeless_reason(facts)
        )
        return Plan(blocked=(hopeless,) if hopeless else identity.reasons)
    found = mon_places.locate(spec, mon_stores.without_damaged_mons(facts), identity)
    begun = found.wanted if found.forming else ()
    busy = (
        *mon_folders.leftover_data_reasons(facts, begun, tolerated_fsids),
        *other_clusters.port_conflict_reasons(facts, begun),
    )
    if busy:
        return Plan(blocked=(*busy, *unreachable_host_reasons(facts)), fsid=identity.fsid)
    if found.blocked and not found.contacts:
        return Plan(blocked=(*found.blocked, *unreachable_host_reasons(facts)), fsid=identity.fsid)
    if not mons.reachable_hosts(facts, found.contacts):
        return Plan(blocked=(NO_MON_HOST, *unreachable_host_reasons(facts)), fsid=identity.fsid)
    return _plan_steps_in_order(spec, facts, identity.fsid, found, names_to_lose)


def _refusal_reasons(spec: CephClusterSpec, facts: Facts, *, deleting: bool) -> Iterator[Reason]:
    if spec.cleanup_policy.confirmation and not deleting:
        state = "the cluster is waiting to be deleted"
        if not facts.identity and all(x.reachable and not x.daemons for x in facts.hosts.values()):
            state = "no cluster runs, and none is made until you remove that field"
        text = f"spec.cleanupPolicy.confirmation is set: {state}"
        yield Reason(code="CleanupConfirmed", message=text)
    if spec.external.enable:
        text = "spec.external.enable asks for a connection to a cluster made elsewhere; that works "
        yield Reason(code="ExternalCluster", message=f"{text}only in Kubernetes")
    if not facts.hosts:
        yield Reason(code="NoHosts", message="there is no host, or no node")
    if not deleting:
        yield from census.second_quorum_reasons(facts)
        yield from census.blank_quorum_reasons(facts)
        yield from unbuilt.blocking_reasons(spec, facts)
        yield from data_dir.blocking_reasons(spec, facts)
        yield from osd_networks.blocking_reasons(spec, facts)
        yield from upgrade_refusals.blocking_reasons(spec, facts)


def _plan_steps_in_order(
    spec: CephClusterSpec,
    gathered_facts: Facts,
    fsid: Fsid | None,
    mon_layout: mon_places.Mons,
    names_to_lose: frozenset[str],
) -> Plan:
    facts = mon_stores.without_damaged_mons(gathered_facts)
    context = Context(
        spec=spec,
        facts=facts,
        fsid=fsid,
        mons=mon_layout.wanted,
        admin_host=mons.admin_host(facts, mon_layout.contacts),
        names_to_lose=names_to_lose,
    )
    context = replace(
        context, mgrs=mgr_ports.mgrs_on_host_network(spec, facts, mgrs.hosts_by_mgr_id(context))
    )
    if mon_layout.forming and (closed := tuple(firewall.creation_refusals(context))):
        return Plan(blocked=(*closed, *unreachable_host_reasons(facts)), fsid=fsid)
    beginning = mons.Beginning(
        settings=(
            *config.for_new_cluster(
                spec, mon_layout.wanted, context.mgrs, mon_release.unknown_options(context)
            ),
            *osd_faults.workaround_settings(context),
        ),
        muting=mutes.plan_mutes(spec, None, csi_users.warnings_to_mute(spec, facts)),
        full_ratios=full_ratios.ratios_from_spec(spec),
    )
    mon_steps = (
        *mon_stores.steps(gathered_facts, fsid, mon_layout, context.admin_host),
        *mons.steps(facts, fsid, mon_layout, beginning),
    )
    begun = Plan(
        steps=(*mon_claims.steps(context), *mon_steps),
        blocked=(
            *budgets.drained_node_reasons(spec, facts),
            *mon_claims.blocking_reasons(context, forming=mon_layout.forming),
            *deleted_claims.lost_osd_reasons(facts),
            *mon_layout.blocked,
            *mons.postponed_restart_reasons(facts, fsid, mon_layout),
            *mon_stores.store_problem_reasons(gathered_facts),
            *unreachable_host_reasons(facts),
            *unanswered_query_reasons(facts),
        ),
        notices=(
            *mon_layout.notices,
            *mon_claims.notices(context),
            *failover_notices.notices(spec, facts, mon_layout),
        ),
        fsid=fsid,
        mons=context.mons,
        admin_host=context.admin_host,
    )
    if not mon_layout.forming and facts.cluster is None:
        return _plan_without_quorum(begun, facts)
    whole = _add_remaining_steps(
        begun, facts_after_steps.predict_context(context, mon_steps), facts
    )
    return rotation.add_to_plan(whole, context)


def _plan_without_quorum(mon_plan: Plan, facts: Facts) -> Plan:
    """Return the plan for a cluster whose mons have no quorum.

    The plan has only the steps for mons, because all other steps need data from Ceph.
    Without a quorum, Ceph does not answer. For example, existing pools would seem to be
    missing.

    `admin_host` is set to None. This prevents other code from adding steps for pools.
    """
    mon_plan = replace(mon_plan, admin_host=None)
    if hopeless := census.hopeless_reason(facts):
        return replace(mon_plan, steps=(), blocked=(hopeless, *unreachable_host_reasons(facts)))
    if mon_plan.steps:
        return replace(mon_plan, notices=(*mon_plan.notices, FIRST_QUORUM))
    return replace(mon_plan, blocked=(*mon_plan.blocked, _no_quorum(facts)))


def _add_remaining_steps(mon_plan: Plan, context: Context, facts: Facts) -> Plan:
    """Extend the plan for mons with all other steps, such as those for mgrs and OSDs.

    `facts` describe the cluster as it is now. `context` describes the cluster as it will be
    after `mon_plan` has run.
    """
    settings = tuple(config.steps(context))
    restarted = {name for step in settings for name in step.restarts}
    mgr_steps: tuple[facts_after_steps.Foreseen, ...] = (
        *mgrs.steps(context),
        *mgr_removal.mgr_steps(context),
    )
    later = facts_after_steps.predict_context(context, mgr_steps)
    disks = osds.plan_osds(later)
    steps: tuple[Step, ...] = (
        *mon_plan.steps,
        *settings,
        *moved_options.steps(context),
        *unfinished_creation.steps(context),
        *mgr_steps,
        *disks.claims,
        *disks.steps,
        *osd_moves.steps(later),
        *osd_removal.steps(later),
        *bootstrap_users.steps(later, disks.steps),
    )
    joined = joined_steps.merge_creation_steps(host_services.add_to_steps(context, steps), facts)
    return Plan(
        steps=(*joined, *mgrs.module_and_dashboard_steps(context, restarted)),
        blocked=(
            *mon_plan.blocked,
            *config.blocking_reasons(context),
            *mgrs.delayed_restarts(context),
            *readiness.starting_daemon_reasons(later),
            *dashboard.refusals(context),
            *dashboard.still_starting_reasons(context),
            *disks.blocked,
        ),
        notices=(
            *mon_plan.notices,
            *firewall.notices(later, steps),
            *_notices(context, later, facts),
            *disks.notices,
            *osd_memory.notices(context.spec, facts, later.survey.devices),
        ),
        fsid=mon_plan.fsid,
        mons=mon_plan.mons,
        admin_host=mon_plan.admin_host,
        devices=later.survey.devices,
        later=disks.later,
        restarts=disks.restarts,
        asks=disks.asks,
    )


def _notices(context: Context, after_mgr_steps: Context, facts: Facts) -> Iterator[Reason]:
    yield from full_ratios.notices(facts.cluster)
    yield from takeover.notices(context, facts)
    yield from mgrs.notices(context)
    yield from leftover_keys.notices(facts)
    yield from passphrases.notices(facts)
    yield from lockboxes.lost_reasons(facts)
    yield from config.notices(context)
    yield from resources.notices(context.spec)
    yield from osd_updates.Updates(context=after_mgr_steps).notices
    yield from host_services.notices(context.spec, tuple(facts.hosts.values()))
    yield from csi_users.notices(context.spec, facts)
    yield from read_affinity.notices(context.spec, facts.hosts.values())


def unreachable_host_reasons(facts: Facts) -> Iterator[Reason]:
    """Report each host that did not answer.

    Nothing can be done on such a host.
    """
    for host in facts.hosts.values():
        if not host.reachable:
            text = f"nothing is done on this host: {host.error or 'unreachable'}"
            yield Reason(code=host.refusal, host=host.name, message=text)


def unanswered_query_reasons(facts: Facts) -> Iterator[Reason]:
    """Report queries that Ceph did not answer.

    Steps that need the answers are not planned.
    """
    if facts.cluster and facts.cluster.unanswered:
        sections = ", ".join(facts.cluster.unanswered)
        why = "; ".join(facts.cluster.errors) or "no reason was given"
        text = f"Ceph did not answer these questions: {sections} ({why})"
        yield Reason(code="CephUnanswered", message=text, transient=True)


def _no_quorum(facts: Facts) -> Reason:
    states = ", ".join(
        f"mon.{mon.id} on {host.name} is {mon.mon_state or supervisor.state_of(host, mon)}"
        for host, mon in facts.daemons(DaemonType.MON)
    )
    text = f"the mons have no quorum ({states}); nothing else is done until they have one"
    running = sum(mon.running for _, mon in facts.daemons(DaemonType.MON))
    if 2 * running <= len(census.count(facts)):
        text += ". If the missing mons are gone for good, run `orchestrator recover`"
    return Reason(code="NoQuorum", message=text, transient=True)
