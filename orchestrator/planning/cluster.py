"""The planners of the CephCluster's own daemons and settings.

Each function collects steps and messages from the subpackages, which contain the actual rules.
The admin host is the host that runs `ceph` commands; there is none if the mons lack a quorum.

A view is the facts together with what is already decided, such as an upgrade. `views.in_service`
leaves out decommissioned hosts and OSDs. `@needs_admin_host` calls a planner only if there is an
admin host, and passes it the `Context`: the spec, the view, the fsid and the places of the daemons.
`autoscaler.with_pause` sets `noautoscale` before each step that upgrades a mon, mgr or OSD.
"""

from collections.abc import Iterable, Iterator
from dataclasses import replace

from orchestrator.model.daemons import supervisor
from orchestrator.model.facts import DaemonType, Facts
from orchestrator.model.mons.without_quorum import has_running_majority
from orchestrator.model.plan import Change, Reason
from orchestrator.model.view import View
from orchestrator.planning import budgets, gate, takeover, waiting_edits
from orchestrator.planning.config import config, moved_options, osd_faults
from orchestrator.planning.context import Context
from orchestrator.planning.daemons import deleted_pvcs, mon_release, readiness
from orchestrator.planning.inputs import Inputs, needs_admin_host
from orchestrator.planning.location import unreachable_host_reasons
from orchestrator.planning.mgrs import dashboard, mgr_removal, mgrs, modules
from orchestrator.planning.mons import failover_notices, mon_members, mon_pvcs, mon_stores, mons
from orchestrator.planning.options import full_ratios, mutes, resources
from orchestrator.planning.osds import (
    early_starts,
    lockboxes,
    osd_memory,
    osd_moves,
    osd_reasons,
    osd_removal,
    osd_updates,
    osds,
    passphrases,
)
from orchestrator.planning.proposals import NOTHING, Proposal
from orchestrator.planning.recovery import census
from orchestrator.planning.services import host_services, read_affinity
from orchestrator.planning.upgrades import autoscaler
from orchestrator.planning.users import (
    bootstrap_users,
    csi_users,
    leftover_keys,
    unfinished_creation,
)

FIRST_QUORUM = Reason(
    code="NoQuorum",
    message="the mons have no quorum yet; everything else is planned once they have one",
)


def propose_mons(inputs: Inputs) -> Proposal:
    """Propose the steps that create, repair and remove mons. They need no quorum."""
    context = inputs.location.context
    mon_locations = inputs.location.mons
    if context is None or mon_locations is None:
        return NOTHING  # it is not known where the mons are, or will be
    spec, view, fsid = context.spec, context.view, context.fsid
    view_with_damaged_mons = inputs.views.in_service
    steps = (
        *mon_pvcs.steps(context),
        *mon_stores.steps(view_with_damaged_mons, fsid, mon_locations, context.admin_host),
        *mons.steps(view, fsid, mon_locations, _initial_settings(context)),
    )
    proposal = Proposal(
        steps=autoscaler.with_pause(steps, view),
        postponed=mon_locations.postponed,
        blocked=(
            *_delayed_edit_reasons(view, mon_locations.postponed),
            *budgets.drained_node_reasons(spec, view),
            *mon_pvcs.blocking_reasons(context, is_new_cluster=mon_locations.is_new_cluster),
            *deleted_pvcs.lost_osd_reasons(view),
            *mon_locations.blocked,
            *mons.postponed_restart_reasons(view, fsid, mon_locations),
            *mon_stores.store_problem_reasons(view_with_damaged_mons),
            *unreachable_host_reasons(view),
            *mons.postponed_changes(view, mon_locations),
            *_unanswered_query_reasons(view),
        ),
        notices=(
            *mon_locations.notices,
            *mon_pvcs.notices(context),
            *failover_notices.notices(spec, view, mon_locations),
        ),
    )
    return proposal if inputs.layout.admin_host else _without_quorum(proposal, view)


def _delayed_edit_reasons(view: View, postponed: Iterable[Change]) -> Iterator[Reason]:
    for change in postponed:
        if blocker := waiting_edits.blocker(view, change):
            yield gate.delay_reason([change.subject], blocker)


def _initial_settings(context: Context) -> mons.InitialSettings:
    """Return the options, health mutes and full ratios with which a new cluster begins."""
    spec = context.spec
    unknown_options = mon_release.unknown_options(context)
    return mons.InitialSettings(
        settings=(
            *config.for_new_cluster(spec, context.mons, context.mgrs, unknown_options),
            *osd_faults.workaround_settings(context),
        ),
        muting=mutes.plan_mutes(
            spec, cluster=None, expected=csi_users.warnings_to_mute(spec, context.view)
        ),
        full_ratios=full_ratios.ratios_from_spec(spec),
    )


def _without_quorum(proposal: Proposal, facts: Facts) -> Proposal:
    """Return the mons' proposal with the reason why nothing else is planned."""
    if unrecoverable := census.unrecoverable_quorum_reason(facts):
        return replace(
            proposal, steps=(), blocked=(unrecoverable, *unreachable_host_reasons(facts))
        )
    # The gate may hold a restart back, so only a step that starts mons is sure to run.
    if any(not step.stops for step in proposal.steps):
        return replace(proposal, notices=(*proposal.notices, FIRST_QUORUM))
    return replace(proposal, blocked=(*proposal.blocked, _no_quorum(facts)))


def require_admin_host(inputs: Inputs, otherwise: Reason = FIRST_QUORUM) -> Proposal:
    """Block all steps, and report why, if there is no admin host to run `ceph` commands."""
    if inputs.layout.admin_host:
        return NOTHING
    blocked = (*inputs.location.findings.blocked, *propose_mons(inputs).blocked)
    return Proposal(blocked=blocked or (otherwise,), blocks_all_steps=True)


@needs_admin_host
def propose_settings(_inputs: Inputs, context: Context) -> Proposal:
    """Propose the steps that set options, mutes, caps, and the classes and weights of OSDs."""
    return Proposal(
        steps=(
            *config.steps(context),
            *moved_options.steps(context),
            *unfinished_creation.steps(context),
        ),
        blocked=tuple(config.blocking_reasons(context)),
    )


@needs_admin_host
def report_notices(inputs: Inputs, context: Context) -> Proposal:
    """Report the notices about the cluster as it is, which need no step."""
    spec = context.spec
    view = inputs.views.in_service
    return Proposal(
        notices=(
            *full_ratios.notices(view.cluster),
            *osd_reasons.pause_notices(view.cluster),
            *osd_reasons.stopped_pg_notices(view.cluster),
            *mon_members.unknown_external_notices(spec, view),
            *mgrs.notices(context),
            *leftover_keys.notices(view),
            *passphrases.notices(view),
            *lockboxes.lost_reasons(view),  # OSDs whose dm-crypt passphrase the mons have lost
            *config.notices(context),
            *resources.notices(spec),
            *host_services.notices(spec, tuple(view.hosts.values())),
            *csi_users.notices(spec, view),
            *read_affinity.notices(spec, view.hosts.values()),
        ),
    )


@needs_admin_host
def propose_mgrs(inputs: Inputs, context: Context) -> Proposal:
    """Propose the steps for mgrs, their modules and the dashboard."""
    mgr_steps = mgrs.steps(context, is_dashboard_refused=inputs.is_dashboard_refused)
    return Proposal(
        steps=(
            *autoscaler.with_pause(mgr_steps, context.view),
            *mgr_removal.mgr_steps(context),
            *mgrs.module_and_dashboard_steps(context, inputs.earlier_steps.restarted_modules),
        ),
        blocked=(
            *inputs.refused_edits,
            *mgrs.delayed_restarts(context),
            *dashboard.blockers(context),
            *dashboard.still_starting_reasons(context),
            *modules.web_server_failures(context),
        ),
    )


@needs_admin_host
def report_daemons(inputs: Inputs, context: Context) -> Proposal:
    """Report daemons that do not serve yet, are taken over, or keep a wrong device class."""
    return Proposal(
        blocked=tuple(readiness.starting_daemon_reasons(context)),
        notices=(
            *takeover.notices(context, inputs.views.in_service),
            *osd_updates.Updates(context=context).notices,
        ),
    )


@needs_admin_host
def propose_osds(_inputs: Inputs, context: Context) -> Proposal:
    """Propose the steps that create, start, restart and remove OSDs."""
    osd_plan = osds.plan_osds(context)
    devices = context.disk_inventory.devices
    present_mons = mon_members.members(context.view)
    osd_steps = early_starts.with_starts_first(osd_plan.steps, context, present_mons)
    return Proposal(
        steps=(
            *osd_plan.pvc_steps,
            *autoscaler.with_pause(osd_steps, context.view),
            *osd_moves.steps(context),
            *osd_removal.steps(context),
            *bootstrap_users.steps(context, osd_plan.steps),
        ),
        postponed=osd_plan.postponed,
        blocked=osd_plan.blocked,
        notices=(*osd_plan.notices, *osd_memory.notices(context.spec, context.view, devices)),
        devices=devices,
        restarts=osd_plan.restarts,
        needs_ok_to_stop=osd_plan.needs_ok_to_stop,
    )


def _unanswered_query_reasons(facts: Facts) -> Iterator[Reason]:
    """Report queries that Ceph did not answer.

    Steps that need the answers are not planned.
    """
    if facts.cluster and facts.cluster.failed_queries:
        sections = ", ".join(facts.cluster.failed_queries)
        why = "; ".join(facts.cluster.errors) or "no reason was given"
        text = f"Ceph did not answer these questions: {sections} ({why})"
        yield Reason(code="CephUnanswered", message=text, transient=True)


def _no_quorum(facts: Facts) -> Reason:
    states = ", ".join(
        f"mon.{mon.id} on {host.name} is {mon.mon_state or supervisor.state_of(host, mon)}"
        for host, mon in facts.daemons(DaemonType.MON)
    )
    # Only a mon that tells its state shows that there is none. In Kubernetes no mon is asked.
    is_certain = any(mon.mon_state for _, mon in facts.daemons(DaemonType.MON))
    doubt = "" if is_certain else ", or the orchestrator cannot reach them"
    text = f"the mons have no quorum ({states}){doubt}; nothing else is done until they have one"
    if not has_running_majority(facts):
        text += ". If the missing mons are gone for good, run `orchestrator recover`"
    return Reason(code="NoQuorum", message=text, transient=True)
