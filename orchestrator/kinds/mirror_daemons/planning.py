"""Plans the daemons of a CephRBDMirror or CephFilesystemMirror, and their removal.

A `SetPlan` is the plan for a set of daemons: `to_set_up` has those to set up or restart now, and
`to_remove` those to remove.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from orchestrator.kinds.daemon_sets import on_hosts
from orchestrator.kinds.daemon_sets.wanted import DaemonChange, SetPlan, host_variables
from orchestrator.kinds.mirror_daemons import daemons
from orchestrator.kinds.mirror_daemons.spec import MirrorSpec, RbdMirrorSpec
from orchestrator.kinds.mirroring.peers import daemon_reasons
from orchestrator.model.facts import DaemonType, Facts
from orchestrator.model.names import ObjectKey
from orchestrator.model.objects import Child, Objects
from orchestrator.model.plan import Action, Change, ObjectPlan, Reason, assign_to
from orchestrator.model.view import View

ROLE = "mirror_daemons"
KINDS = {DaemonType.RBD_MIRROR: "CephRBDMirror", DaemonType.FS_MIRROR: "CephFilesystemMirror"}


def plan(kind: DaemonType, wanted: Objects, view: View) -> ObjectPlan:
    """Return the plan for the cluster's CephRBDMirror or CephFilesystemMirror.

    A cluster can have only one resource of each kind. The first by name counts, and the others are
    refused.
    """
    children = [child for child in wanted.of(KINDS[kind]) if not child.deleting]
    first_name = min((child.key.name for child in children), default="")
    refused = tuple(
        replace(_second_mirror_reason(other, first_name), object=other.key)
        for other in children
        if other.key.name != first_name
    )
    child = next((candidate for candidate in children if candidate.key.name == first_name), None)
    if child is None:
        return ObjectPlan(blocked=refused)
    # In Kubernetes, the scheduler chooses the nodes. Otherwise we choose the hosts.
    if view.platform.places_daemons:
        set_plan = daemons.plan_pods(kind, child, view)
    else:
        set_plan = daemons.plan_hosts(kind, child, wanted.cluster.spec, view)
    wanted_ids = daemons.daemon_ids(kind, child.spec.daemons)
    object_plan = _object_plan(kind, set_plan, wanted_ids).assigned_to(child.key)
    peer_errors = daemon_reasons(child, wanted, view) if kind is DaemonType.RBD_MIRROR else ()
    blocked = (*refused, *object_plan.blocked, *assign_to(child.key, peer_errors))
    return replace(object_plan, blocked=blocked)


def _second_mirror_reason(child: Child[MirrorSpec], first: str) -> Reason:
    text = (
        f"{child.key.kind} {child.key.name} has no effect: a cluster has one {child.key.kind}, "
        f"and that is {first}. Remove one of them"
    )
    return Reason(code="SecondMirror", message=text)


def _object_plan(kind: DaemonType, set_plan: SetPlan, wanted_ids: Sequence[str] = ()) -> ObjectPlan:
    """Convert the daemons' plan into input for the role. A moved daemon keeps its Ceph user."""

    def with_type(daemon_changes: Iterable[DaemonChange]) -> Iterator[DaemonChange]:
        return (
            # `role_input` is the daemon's item in the role's variables.
            replace(daemon_change, role_input={"type": str(kind), **daemon_change.role_input})
            for daemon_change in daemon_changes
        )

    removed_users = sorted(
        {
            kind.traits.entity(daemon_change.id)
            for daemon_change in set_plan.to_remove
            if daemon_change.id not in wanted_ids
        }
    )
    variables = {"mirror_daemons_removed_users": removed_users} if set_plan.to_remove else {}
    return ObjectPlan(
        changes=set_plan.changes,
        roles={ROLE: variables} if set_plan.changes else {},
        hosts=host_variables(
            mirror_daemons_present=with_type(set_plan.to_set_up),
            mirror_daemons_removed=with_type(set_plan.to_remove),
        ),
        postponed=set_plan.later_changes,
        blocked=set_plan.blocked,
    )


def plan_removal(kind: DaemonType, child: Child[MirrorSpec], facts: Facts) -> ObjectPlan:
    """Return the plan that removes the mirror daemons and their keys.

    Pools and filesystems keep their mirroring settings.
    """
    reason = f"{child.key.kind} {child.key.name} is deleted; this cluster stops mirroring"
    surplus = tuple(
        DaemonChange(
            change=Change(
                action=Action.REMOVE, subject=daemon.subject, host=host.name, reason=reason
            ),
            host=host.name,
            role_input={"id": daemon.id},
        )
        for host, daemon in daemons.managed_daemons(kind, facts)
    )
    ids = daemons.ids_with_keys(kind, facts)
    blocked = on_hosts.deletion_blockers(child.key, kind, ids, facts.daemons(kind), facts)
    return _object_plan(kind, SetPlan(to_remove=surplus, blocked=blocked))


def created_mirrors(kind: DaemonType, facts: Facts) -> Iterator[Child[MirrorSpec]]:
    """Yield a CephRBDMirror or CephFilesystemMirror for our existing mirror daemons.

    `kind` selects the daemon type. If we manage no such daemon, nothing is yielded. The
    resource is named after the program, such as `rbd-mirror`. A daemon that may be on an
    unreachable host counts, so that its deletion is refused with the true reason.
    """
    present = {daemon.id for _, daemon in facts.daemons(kind)}
    unseen = on_hosts.unreachable_ids(daemons.ids_with_keys(kind, facts), present, facts)
    if count := len(daemons.managed_daemons(kind, facts)) + len(unseen):
        spec = RbdMirrorSpec(count=count) if kind is DaemonType.RBD_MIRROR else MirrorSpec()
        yield Child(key=ObjectKey(KINDS[kind], facts.namespace, kind.traits.program), spec=spec)
