"""Plans the daemons of a CephRBDMirror or CephFilesystemMirror, and their removal."""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from orchestrator.kinds import pod_daemons
from orchestrator.kinds.mirror_daemons import on_hosts
from orchestrator.kinds.mirror_daemons.on_hosts import HostDaemons, Work
from orchestrator.kinds.mirror_daemons.spec import MirrorSpec, RbdMirrorSpec
from orchestrator.kinds.mirroring.peers import daemon_reasons
from orchestrator.model.facts import DaemonType, Facts
from orchestrator.model.names import HostName, ObjectKey
from orchestrator.model.objects import Child, Objects
from orchestrator.model.plan import Action, Change, ObjectPlan, Reason

ROLE = "mirror_daemons"
KINDS = {DaemonType.RBD_MIRROR: "CephRBDMirror", DaemonType.FS_MIRROR: "CephFilesystemMirror"}


def plan(kind: DaemonType, wanted: Objects, facts: Facts) -> ObjectPlan:
    """Return the plan for the cluster's CephRBDMirror or CephFilesystemMirror.

    A cluster can have only one resource of each kind. Additional resources are refused.
    """
    children = [one for one in wanted.of(KINDS[kind]) if not one.deleting]
    peers = (one for one in wanted.peers if one.key.kind == KINDS[kind])
    first = min((one.key.name for one in (*children, *peers)), default="")
    refused = tuple(_refusal(one, first) for one in children if one.key.name != first)
    child = next((one for one in children if one.key.name == first), None)
    if child is None:
        return ObjectPlan(blocked=refused)
    if facts.in_kubernetes:
        found = _plan_pods(kind, child, facts)
    else:
        daemons = HostDaemons(kind=kind, spec=child.spec, cluster=wanted.cluster.spec, facts=facts)
        found = _plan_hosts(daemons)
    unused = daemon_reasons(child, wanted, facts) if kind is DaemonType.RBD_MIRROR else ()
    return replace(found, blocked=(*refused, *found.blocked, *unused))


def _refusal(child: Child[MirrorSpec], first: str) -> Reason:
    text = (
        f"{child.key.kind} {child.key.name} has no effect: a cluster has one {child.key.kind}, "
        f"and that is {first}. Remove one of them"
    )
    return Reason(code="SecondMirror", message=text)


def _plan_hosts(daemons: HostDaemons) -> ObjectPlan:
    problems = tuple(daemons.placement_problems())
    if daemons.to_run:
        return replace(_run(daemons.kind, daemons.to_run, daemons.entry), blocked=problems)
    unused = {one for _, one in daemons.to_remove} - set(daemons.wanted)
    return replace(_remove(daemons.kind, daemons.to_remove, unused), blocked=problems)


def _plan_pods(kind: DaemonType, child: Child[MirrorSpec], facts: Facts) -> ObjectPlan:
    """Plan one Deployment whose replicas share a key, as in Rook."""
    (daemon_id,) = on_hosts.daemon_ids(kind, 1)
    owner = {**pod_daemons.describe_owner(child, child.spec, 0), "replicas": child.spec.daemons}
    entry = pod_daemons.describe_daemon(kind, daemon_id, object=owner)
    changes = pod_daemons.plan_change(kind, entry, facts, f"{child.spec.daemons} wanted")
    work = [(one, daemon_id) for one in changes]
    found = pod_daemons.existing_daemons(kind, facts).get(daemon_id)
    if not work and found and found[1].running_seconds < 0 and not found[1].left_alone:
        text = f"no pod of {kind.about.program} runs yet: kubectl get pods -l app=rook-ceph-{kind}"
        return ObjectPlan(blocked=(Reason(code="MirrorStarts", message=text, transient=True),))
    return _run(kind, work, lambda _id: entry, pod_daemons.ansible_host(facts))


def _run(
    kind: DaemonType,
    work: Sequence[Work],
    describe: Callable[[str], Mapping[str, Any]],
    default_host: HostName | None = None,
) -> ObjectPlan:
    entries = [
        (one.host or default_host, {"type": str(kind), **describe(id_)}) for one, id_ in work
    ]
    return ObjectPlan(
        changes=tuple(change for change, _ in work),
        roles={ROLE: {}} if work else {},
        hosts=_by_host("mirror_daemons_present", entries),
    )


def _remove(kind: DaemonType, work: Sequence[Work], unused_ids: Iterable[str]) -> ObjectPlan:
    """Return the plan that removes daemons from their hosts.

    The plan also removes the Ceph users of the daemons in `unused_ids`.
    """
    users = sorted(map(kind.about.entity, unused_ids))
    entries = [(one.host, {"type": str(kind), "id": daemon_id}) for one, daemon_id in work]
    return ObjectPlan(
        changes=tuple(change for change, _ in work),
        roles={ROLE: {"mirror_daemons_removed_users": users}} if work else {},
        hosts=_by_host("mirror_daemons_removed", entries),
    )


def _by_host(
    variable: str, entries: Iterable[tuple[HostName | None, Mapping[str, Any]]]
) -> dict[HostName, dict[str, Any]]:
    found: dict[HostName, dict[str, Any]] = {}
    for host, entry in entries:
        if host:
            found.setdefault(host, {variable: []})[variable].append(entry)
    return found


def plan_removal(kind: DaemonType, child: Child[MirrorSpec], facts: Facts) -> ObjectPlan:
    """Return the plan that removes the mirror daemons and their keys.

    Pools and filesystems keep their mirroring settings.
    """
    reason = f"{child.key.kind} {child.key.name} is deleted; this cluster stops mirroring"
    work = [
        (Change(action=Action.REMOVE, subject=one.name, host=host.name, reason=reason), one.id)
        for host, one in on_hosts.managed_daemons(kind, facts)
    ]
    return _remove(kind, work, {daemon_id for _, daemon_id in work})


def created(kind: DaemonType, facts: Facts) -> Iterator[Child[MirrorSpec]]:
    """Yield a CephRBDMirror or CephFilesystemMirror for our existing mirror daemons.

    `kind` selects the daemon type. If we manage no such daemon, nothing is yielded. The
    resource is named after the program, such as `rbd-mirror`.
    """
    if count := len(on_hosts.managed_daemons(kind, facts)):
        spec = RbdMirrorSpec(count=count) if kind is DaemonType.RBD_MIRROR else MirrorSpec()
        yield Child(key=ObjectKey(KINDS[kind], facts.namespace, kind.about.program), spec=spec)
