"""Plans one Ansible run for all child resources of a CephCluster, such as CephBlockPools.

Each kind of resource has its own planner, which returns an `ObjectPlan`. This module calls them and
merges their plans into one step. In a plan, `changes` are made by the next step, `postponed` has
those that must wait, and `blocked` says what cannot be done. A change's `loss` describes data that
is lost, such as the contents of a pool that has to be created again.

`wanted` has the resources of the manifests, and `CHILDREN` is the table of their kinds. The field
`object` of a change or reason is the key of its resource; None means all resources of the kind.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import chain

from orchestrator.kinds import first_pools, replicated
from orchestrator.kinds.daemon_sets import rollout
from orchestrator.kinds.joining import merge_variables
from orchestrator.kinds.mirroring import changes as mirroring
from orchestrator.kinds.pools import crush_roots
from orchestrator.kinds.pools.placement_groups import Budget
from orchestrator.kinds.table import CHILDREN
from orchestrator.model.applications import losses
from orchestrator.model.derived import grouped
from orchestrator.model.disks.decisions import Decision
from orchestrator.model.facts import Facts
from orchestrator.model.manifest.kind import Kind
from orchestrator.model.names import HostName, ObjectKey
from orchestrator.model.objects import Children, Objects
from orchestrator.model.phases import Phase
from orchestrator.model.plan import Change, Layout, ObjectPlan, ObjectStep, Reason, assign_to
from orchestrator.model.view import View
from orchestrator.planning import gate, new_daemons, stretch, waiting_edits
from orchestrator.planning.inputs import Inputs
from orchestrator.planning.proposals import NOTHING, Proposal
from orchestrator.planning.requested_restarts import RestartVariables


def propose(inputs: Inputs) -> Proposal:
    """Propose one step for CephBlockPools and all other resources.

    There is no step if no host can run `ceph` commands. The planner that locates the cluster
    reports that.
    """
    # `layout` has the fsid, the mons, and the admin host, which runs `ceph` commands.
    wanted, layout, earlier_steps = inputs.objects, inputs.layout, inputs.earlier_steps
    view = inputs.views.all_in_service  # the facts, including hosts that are only clients
    if view.cluster is None and layout.admin_host is None:
        return NOTHING  # we don't know what exists, so any advice would be misleading
    waits_for_stretch_mode = stretch.blocks_resources(inputs.spec, view)
    if waits_for_stretch_mode and view.cluster:
        return NOTHING  # the planner of stretch mode reports that the resources wait
    # Reserve the ports of daemons that are only planned, so that no resource is given one of them.
    planned_daemons = new_daemons.with_own_ports(
        earlier_steps.new_daemons, inputs.spec, layout.mons
    )
    view = new_daemons.with_ports(view, planned_daemons)
    default_rule_plan = crush_roots.plan_default_rule(
        crush_roots.root_for_cluster(wanted), view.cluster
    )
    kind_plans = [default_rule_plan, *plan_each_kind(wanted, view)]
    if waits_for_stretch_mode:
        kind_plans = [
            replace(kind_plan, changes=(), postponed=(*kind_plan.changes, *kind_plan.postponed))
            for kind_plan in kind_plans
        ]
    elif view.cluster is None and not view.platform.examines_disks_late:
        # The cluster is new and its disks are known, so we can tell which OSDs it will have.
        kind_plans = _without_impossible_pools(kind_plans, wanted, view, earlier_steps.devices)
    phase = Phase.RESOURCES_BEFORE_RESTARTS if earlier_steps.restarts_osds else Phase.RESOURCES
    proposal = _proposal(kind_plans, wanted, view, _steps(kind_plans, inputs, view, phase))
    return replace(proposal, steps=(*_start_steps(kind_plans, layout, phase), *proposal.steps))


def _start_steps(
    kind_plans: Sequence[ObjectPlan], layout: Layout, phase: Phase
) -> Iterator[ObjectStep]:
    """Yield a step for each plain start. Unlike a daemon's own role, `restart` writes no file."""
    for change in chain.from_iterable(kind_plan.plain_starts for kind_plan in kind_plans):
        variables = RestartVariables(
            restart_daemon=str(change.subject), restart_other_osds=[], restart_asks=True
        )
        hosts: dict[HostName, dict[str, object]] = {change.host: {}} if change.host else {}
        start = ObjectPlan(changes=(change,), roles={"restart": variables}, hosts=hosts)
        if step := merge_into_step([start], layout, phase):
            yield step


def _steps(
    partial_plans: Sequence[ObjectPlan], inputs: Inputs, view: View, phase: Phase
) -> tuple[ObjectStep, ...]:
    """Return a step for the changes that may run now, and one for those that must wait.

    A change waits for an admin's approval or a maintenance window, for example. The second step is
    only reported, so it needs no variables, and no other resource waits for it.
    """
    wanted, layout = inputs.objects, inputs.layout
    runnable_plans: list[ObjectPlan] = []
    waiting_changes: list[Change] = []
    for partial_plan in partial_plans:
        waiting_keys = {
            change.object for change in partial_plan.changes if _must_wait(change, inputs, view)
        }
        if not waiting_keys:
            runnable_plans.append(partial_plan)
            continue
        waiting_kinds = {key.kind if key else None for key in waiting_keys}
        kind = next((kind for kind in CHILDREN if waiting_kinds == {kind.name}), None)
        other_children = tuple(child for child in wanted.children if child.key not in waiting_keys)
        others = replace(wanted, children=other_children)
        if kind and others.of(kind.name) and len(other_children) < len(wanted.children):
            # Plan the kind again without the resources that wait.
            runnable_plans.append(_plan_kind(kind, others, view))
            waiting_changes += (
                change for change in partial_plan.changes if change.object in waiting_keys
            )
        else:
            waiting_changes += partial_plan.changes
    steps = (
        merge_into_step(runnable_plans, layout, phase),
        merge_into_step([ObjectPlan(changes=tuple(waiting_changes))], layout, phase),
    )
    return tuple(step for step in steps if step)


def _must_wait(change: Change, inputs: Inputs, view: View) -> bool:
    """Return whether the gate would delay the whole step for this change."""
    if waiting_edits.blocker(view, change):
        return True
    return waiting_edits.restarts_mgrs(view, change) and bool(
        gate.Gate(spec=inputs.spec, view=inputs.views.all_hosts).blockers_of_mgr_modules()
    )


def _without_impossible_pools(
    kind_plans: Sequence[ObjectPlan], wanted: Objects, facts: Facts, devices: Sequence[Decision]
) -> list[ObjectPlan]:
    """Block the resources of a new cluster whose pools need more OSDs than it will have."""
    crush_map = first_pools.crush_map(wanted, facts, first_pools.planned_osds(devices))
    pool_check = first_pools.check(first_pools.pools_in_manifests(wanted), crush_map)
    refused_resources = {reason.object for reason in pool_check.blocked}
    plans = [pool_check]
    for kind_plan in kind_plans:
        changes = (change for change in kind_plan.changes if change.object not in refused_resources)
        plans.append(replace(kind_plan, changes=tuple(changes)))
    return plans


def propose_resources_only(inputs: Inputs, deleted: Children = ()) -> Proposal:
    """Propose one step that applies the resources and removes those in `deleted`.

    The proposal also has a separate plan for each resource, from which its status is written.
    """
    wanted, view = inputs.objects, inputs.views.all_in_service
    kind_plans = plan_each_kind(wanted, view)
    kinds = {kind.name: kind for kind in CHILDREN}
    partial_plans = list(kind_plans)
    for child in deleted:
        plan_removal = kinds[child.key.kind].remove
        if plan_removal:
            partial_plans.append(_with_owner(plan_removal(child, view), child.key))
    steps = _steps(partial_plans, inputs, view, Phase.RESOURCES)
    return replace(
        _proposal(partial_plans, wanted, view, steps), resources=by_object(kind_plans, wanted)
    )


def _with_owner(removal: ObjectPlan, key: ObjectKey) -> ObjectPlan:
    return replace(removal, changes=assign_to(key, removal.changes))


def _proposal(
    partial_plans: Sequence[ObjectPlan],
    wanted: Objects,
    facts: Facts,
    steps: tuple[ObjectStep, ...],
) -> Proposal:
    blocked = tuple(
        dict.fromkeys(why for partial_plan in partial_plans for why in partial_plan.blocked)
    )
    return Proposal(
        steps=steps,
        postponed=tuple(
            change for partial_plan in partial_plans for change in partial_plan.postponed
        ),
        blocked=blocked,
        notices=(
            *_loss_notices(next(iter(steps), None), wanted, facts),
            *dict.fromkeys(
                notice for partial_plan in partial_plans for notice in partial_plan.notices
            ),
            *placement_group_excess(partial_plans, facts),
            *replicated.notices(wanted, facts),
            *rollout.other_outages(facts, blocked),  # daemons that don't serve, unless in `blocked`
        ),
    )


def _loss_notices(step: ObjectStep | None, wanted: Objects, facts: Facts) -> tuple[Reason, ...]:
    """Warn about the data losses of this step, and about those that earlier runs recorded."""
    recorded_by_owner = losses.recorded(facts.cluster)
    earlier_losses = []
    if recorded_by_owner:
        # A loss is recorded under its resource's label, such as `CephBlockPool/images`.
        owners = dict.fromkeys(
            kind.label(child) for kind in CHILDREN for child in wanted.of(kind.name)
        )
        earlier_losses = [loss for owner in owners for loss in recorded_by_owner.get(owner, ())]
    return losses.notices(losses.planned(step.changes if step else ()), earlier_losses)


def placement_group_excess(kind_plans: Sequence[ObjectPlan], facts: Facts) -> tuple[Reason, ...]:
    """Warn if all planned pools together would exceed `mon_max_pg_per_osd`.

    This can happen even if the pools of each single resource stay within the limit.
    """
    added = sum(kind_plan.placement_groups for kind_plan in kind_plans)
    return Budget(facts.cluster).excess("all planned pools", added) if facts.cluster else ()


def secret_names(children: Children) -> frozenset[str]:
    """Return the names of the Secrets that the Ansible roles must read for these resources."""
    kinds = {kind.name: kind for kind in CHILDREN}
    return frozenset(
        name for child in children for name in kinds[child.key.kind].needed_secrets(child)
    )


def plan_each_kind(wanted: Objects, view: View) -> list[ObjectPlan]:
    """Return one plan for each kind in the manifests, in the order of the table of kinds."""
    return [_plan_kind(kind, wanted, view) for kind in CHILDREN if wanted.of(kind.name)]


def _plan_kind(kind: Kind, wanted: Objects, view: View) -> ObjectPlan:
    """Plan one kind, and add to each data loss the resource that it belongs to.

    A change that names no resource counts for the first resource of the kind.
    """
    kind_plan = kind.plan(wanted, view)
    children = wanted.of(kind.name)
    if not losses.planned(kind_plan.changes):
        return kind_plan
    first_key = children[0].key
    owners = {child.key: kind.label(child) for child in children}
    changes = (
        replace(change, loss=replace(change.loss, owner=owners[change.object or first_key]))
        if change.loss
        else change
        for change in kind_plan.changes
    )
    return replace(kind_plan, changes=tuple(changes))


def by_object(kind_plans: Sequence[ObjectPlan], wanted: Objects) -> dict[ObjectKey, ObjectPlan]:
    """Return the changes and reasons of each resource, from the result of `plan_each_kind`.

    Resources with the same name in Ceph all get the same changes, although the plan lists these
    only once.
    """
    plans = {}
    kinds = (kind for kind in CHILDREN if wanted.of(kind.name))
    for kind, kind_plan in zip(kinds, kind_plans, strict=True):
        names = {child.key: kind.name_in_ceph(child) for child in wanted.of(kind.name)}
        changes = grouped(
            kind_plan.changes,
            lambda change: names[change.object] if change.object else None,  # noqa: B023
        )
        postponed = grouped(kind_plan.postponed, lambda change: change.object)
        blocked = grouped(kind_plan.blocked, lambda reason: reason.object)
        notices = grouped(kind_plan.notices, lambda reason: reason.object)
        for key, name in names.items():
            plans[key] = ObjectPlan(
                changes=(*changes.get(None, ()), *changes.get(name, ())),
                postponed=(*postponed.get(None, ()), *postponed.get(key, ())),
                blocked=(*blocked.get(None, ()), *blocked.get(key, ())),
                notices=(*notices.get(None, ()), *notices.get(key, ())),
            )
    return plans


def merge_into_step(
    kind_plans: Sequence[ObjectPlan], layout: Layout, phase: Phase = Phase.RESOURCES
) -> ObjectStep | None:
    """Merge the plans of several resource kinds into one step.

    Return None if there are no changes. Also return None if no host can run `ceph` commands.
    """
    changes = tuple(chain.from_iterable(kind_plan.changes for kind_plan in kind_plans))
    if not changes or layout.admin_host is None:
        return None
    roles = merge_variables(kind_plan.roles for kind_plan in kind_plans)
    if mirroring.ROLE in roles:  # this role comes last, because it needs pools and filesystems
        roles[mirroring.ROLE] = roles.pop(mirroring.ROLE)
    return ObjectStep(
        phase=phase,
        changes=changes,
        fsid=layout.fsid,
        mons=layout.mons,
        admin_host=layout.admin_host,
        roles=roles,
        hosts=merge_variables(kind_plan.hosts for kind_plan in kind_plans),
    )
