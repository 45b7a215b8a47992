"""Plans one Ansible run for all child resources of a CephCluster, such as CephBlockPools."""

from collections.abc import Sequence
from dataclasses import replace
from itertools import chain

from orchestrator.kinds import first_pools, replicated
from orchestrator.kinds.daemon_sets import order
from orchestrator.kinds.joining import merge_variables
from orchestrator.kinds.mirroring import changes as mirroring
from orchestrator.kinds.pools import crush_roots
from orchestrator.kinds.pools.placement_groups import Budget
from orchestrator.kinds.table import CHILDREN
from orchestrator.model.applications import losses
from orchestrator.model.derived import grouped
from orchestrator.model.facts import Facts
from orchestrator.model.manifest.kind import Kind
from orchestrator.model.names import ObjectKey
from orchestrator.model.objects import Children, Objects
from orchestrator.model.plan import ObjectPlan, ObjectStep, OsdStep, Plan, Reason, Step
from orchestrator.planning import new_daemons, stretch
from orchestrator.planning.moves import edits


def plan(wanted: Objects, facts: Facts, cluster: Plan) -> Plan:
    """Return the cluster's plan with an added step for CephBlockPools and other resources.

    The step is not added if no host can run `ceph` commands. The cluster's plan already reports
    that problem.
    """
    if facts.cluster is None and cluster.admin_host is None:
        return cluster  # what exists is unknown, so each resource would get false advice
    is_held = stretch.holds_resources(wanted.cluster.spec, facts)
    if is_held and facts.cluster:
        return cluster  # the cluster's plan reports that the resources wait
    facts = new_daemons.with_ports(facts, new_daemons.of_plan(wanted.cluster.spec, cluster))
    rule = crush_roots.plan_cephs_rule(crush_roots.of_cluster(wanted), facts.cluster)
    planned = [rule, *plan_each_kind(wanted, facts)]
    if is_held:
        planned = [
            replace(part, changes=(), later=(*part.changes, *part.later)) for part in planned
        ]
    elif facts.cluster is None and not facts.platform.examines_disks_late:
        planned = _without_impossible_pools(planned, wanted, facts, cluster)
    return _add_to_plan(planned, wanted, facts, cluster)


def _without_impossible_pools(
    planned: Sequence[ObjectPlan], wanted: Objects, facts: Facts, cluster: Plan
) -> list[ObjectPlan]:
    """Let a new cluster's plan refuse the resources for whose pools its OSDs will be too few."""
    crush_map = first_pools.crush_map(wanted, facts, first_pools.planned_osds(cluster.devices))
    checked = first_pools.check(first_pools.described(wanted), crush_map)
    refused = {reason.object for reason in checked.blocked}
    return [
        checked,
        *(
            replace(
                part, changes=tuple(line for line in part.changes if line.object not in refused)
            )
            for part in planned
        ),
    ]


def plan_alone(wanted: Objects, deleted: Children, facts: Facts, place: Plan) -> Plan:
    """Plan the resources without the cluster's own work, and say what belongs to each."""
    found, kinds = plan_each_kind(wanted, facts), {kind.name: kind for kind in CHILDREN}
    removals = [remove(one, facts) for one in deleted if (remove := kinds[one.key.kind].remove)]
    return replace(
        _add_to_plan([*found, *removals], wanted, facts, place),
        resources=by_object(found, wanted),
        edits=tuple(edit for one in found for edit in edits.of_pools(one.roles, facts)),
    )


def _add_to_plan(found: Sequence[ObjectPlan], wanted: Objects, facts: Facts, cluster: Plan) -> Plan:
    work = merge_into_step(found, cluster)
    blocked = (*cluster.blocked, *dict.fromkeys(why for one in found for why in one.blocked))
    return replace(
        cluster,
        steps=_insert_step(work, cluster.steps) if work else cluster.steps,
        later=(*cluster.later, *(change for part in found for change in part.later)),
        blocked=blocked,
        notices=(
            *cluster.notices,
            *_loss_notices(work, wanted, facts),
            *dict.fromkeys(notice for one in found for notice in one.notices),
            *placement_group_excess(found, facts),
            *replicated.notices(wanted, facts),
            *order.other_outages(facts, blocked),
        ),
    )


def _loss_notices(work: ObjectStep | None, wanted: Objects, facts: Facts) -> tuple[Reason, ...]:
    recorded = losses.recorded(facts.cluster)
    owners = dict.fromkeys(
        kind.label(child)
        for kind in (CHILDREN if recorded else ())
        for child in wanted.of(kind.name)
    )
    earlier = (loss for owner in owners for loss in recorded.get(owner, ()))
    return losses.notices(losses.planned(work.changes if work else ()), earlier)


def placement_group_excess(kind_plans: Sequence[ObjectPlan], facts: Facts) -> tuple[Reason, ...]:
    """Warn if all planned pools together would exceed `mon_max_pg_per_osd`.

    This can happen even if the pools of each single resource stay within the limit.
    """
    added = sum(one.placement_groups for one in kind_plans)
    return Budget(facts.cluster).excess("all planned pools", added) if facts.cluster else ()


def _insert_step(object_step: ObjectStep, steps: tuple[Step, ...]) -> tuple[Step, ...]:
    """Insert the step for pools and other resources (`object_step`) into `steps`.

    It goes after the creation of OSDs, because a pool may need the new OSDs. If OSD restarts
    follow, it goes before them, because they may take hours. Otherwise it goes last.
    """
    place = len(steps)
    for index, one in reversed(list(enumerate(steps))):
        hosts = one.hosts if isinstance(one, OsdStep) else ()
        if any(host.devices for host in hosts):
            break
        if any(host.restarts for host in hosts):
            place = index
    return (*steps[:place], object_step, *steps[place:])


def secret_names(children: Children) -> frozenset[str]:
    """Return the names of the Secrets that the Ansible roles must read for these resources."""
    kinds = {kind.name: kind for kind in CHILDREN}
    return frozenset(name for one in children for name in kinds[one.key.kind].secrets(one))


def plan_each_kind(wanted: Objects, facts: Facts) -> list[ObjectPlan]:
    """Return one plan for each kind in the manifests, in the order of the table of kinds."""
    return [_plan_kind(kind, wanted, facts) for kind in CHILDREN if wanted.of(kind.name)]


def _plan_kind(kind: Kind, wanted: Objects, facts: Facts) -> ObjectPlan:
    """Plan a kind, and give each loss its owner. The first resource stands for all."""
    planned, children = kind.plan(wanted, facts), wanted.of(kind.name)
    if not losses.planned(planned.changes):
        return planned
    first, owners = children[0].key, {child.key: kind.label(child) for child in children}
    changes = (
        replace(change, loss=replace(change.loss, owner=owners[change.object or first]))
        if change.loss
        else change
        for change in planned.changes
    )
    return replace(planned, changes=tuple(changes))


def by_object(kind_plans: Sequence[ObjectPlan], wanted: Objects) -> dict[ObjectKey, ObjectPlan]:
    """Return the changes and reasons of each resource, from the result of `plan_each_kind`.

    Resources with one name in Ceph share their changes, which the plan has only once.
    """
    plans = {}
    kinds = (kind for kind in CHILDREN if wanted.of(kind.name))
    for kind, planned in zip(kinds, kind_plans, strict=True):
        names = {child.key: kind.called(child) for child in wanted.of(kind.name)}
        changes = grouped(planned.changes, lambda change: change.object and names[change.object])  # noqa: B023 - used at once
        blocked = grouped(planned.blocked, lambda reason: reason.object)
        notices = grouped(planned.notices, lambda reason: reason.object)
        for key, name in names.items():
            plans[key] = ObjectPlan(
                changes=(*changes.get(None, ()), *changes.get(name, ())),
                blocked=(*blocked.get(None, ()), *blocked.get(key, ())),
                notices=(*notices.get(None, ()), *notices.get(key, ())),
            )
    return plans


def merge_into_step(kind_plans: Sequence[ObjectPlan], cluster_plan: Plan) -> ObjectStep | None:
    """Merge the plans of several resource kinds into one step.

    Return None if there are no changes. Also return None if no host can run `ceph` commands.
    """
    changes = tuple(chain.from_iterable(one.changes for one in kind_plans))
    if not changes or cluster_plan.admin_host is None:
        return None
    roles = merge_variables(one.roles for one in kind_plans)
    if mirroring.ROLE in roles:  # this role comes last, because it needs pools and filesystems
        roles[mirroring.ROLE] = roles.pop(mirroring.ROLE)
    return ObjectStep(
        changes=changes,
        fsid=cluster_plan.fsid,
        mons=cluster_plan.mons,
        admin_host=cluster_plan.admin_host,
        roles=roles,
        hosts=merge_variables(one.hosts for one in kind_plans),
    )
