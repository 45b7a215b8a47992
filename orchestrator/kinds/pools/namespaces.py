"""Plans the work for CephBlockPoolRadosNamespaces. A pool is created before its namespaces.

We store an owner marker in the mons' config-key store (`cluster.creation_markers`) for each RADOS
namespace that we create. Whether the namespace still exists is read from its pool.

A marker's key is `CephBlockPoolRadosNamespace/<pool>/<namespace>`, and its value is the pool's id.
The value has the prefix `new-` until the creation is finished, and `taken-` if we took over an
existing namespace. `cluster.creation_markers` and `cluster.pools` are None if Ceph did not answer.
"""

from collections.abc import Iterator
from dataclasses import replace

from orchestrator.kinds import immutable, known, takeover
from orchestrator.kinds.mirroring.changes import after_deletion, join
from orchestrator.kinds.pools import mirroring, planning
from orchestrator.kinds.pools.namespace_spec import NamespaceSpec
from orchestrator.kinds.pools.removal import forced_deletion_blockers, is_forced
from orchestrator.kinds.pools.spec import BlockPoolSpec
from orchestrator.model.applications import client_profiles, losses
from orchestrator.model.applications.client_profiles import ClientProfile
from orchestrator.model.derived import derived
from orchestrator.model.facts import Cluster, Facts
from orchestrator.model.names import ObjectKey
from orchestrator.model.objects import Child, Objects
from orchestrator.model.plan import Action, Change, ObjectPlan, Reason, assign_to
from orchestrator.model.subjects import Noun, Subject
from orchestrator.shared.stored import NEW_MARK, TAKEN_PREFIX

KIND = "CephBlockPoolRadosNamespace"
ROLE = "rados_namespaces"
UNKNOWN = Reason(
    code="RadosNamespacesUnknown",
    message="Ceph did not tell which pools and namespaces there are, so no namespace is changed",
    transient=True,
)


def plan(wanted: Objects, facts: Facts) -> ObjectPlan:
    """Return the plan for all CephBlockPoolRadosNamespaces."""
    children = [child for child in wanted.of(KIND) if not child.deleting]
    if not children:
        return ObjectPlan()
    if facts.cluster and None in (facts.cluster.creation_markers, facts.cluster.pools):
        return ObjectPlan(blocked=(UNKNOWN,))
    blocked = {
        child.key: assign_to(child.key, _blocking_reasons(child, wanted, facts))
        for child in children
    }
    missing = {
        pool_and_namespace(child): child
        for child in children
        if not blocked[child.key] and _is_missing(child, facts)
    }
    entries = [{"pool": pool, "name": name} for pool, name in missing]
    namespace_plan = ObjectPlan(
        changes=tuple(_change(child, facts.cluster) for child in missing.values()),
        roles={ROLE: {"rados_namespaces_wanted": entries}} if missing else {},
        blocked=tuple(reason for reasons in blocked.values() for reason in reasons),
        notices=tuple(_unread_pool_notices(children, facts.cluster)),
    )
    usable = [child for child in children if not blocked[child.key]]
    return join((namespace_plan, *mirroring.plan_namespaces(usable, wanted, facts)))


def plan_removal(child: Child[NamespaceSpec], facts: Facts) -> ObjectPlan:
    """Return the plan that removes the RADOS namespace of a deleted CephBlockPoolRadosNamespace.

    The Ansible role refuses to remove a namespace that still has images or trash, unless the
    deletion is forced.
    """
    cluster = facts.cluster
    if cluster is None or None in (cluster.creation_markers, cluster.pools):
        return ObjectPlan(blocked=(UNKNOWN,))
    pool, name = pool_and_namespace(child)
    if not _is_named(child):
        return ObjectPlan()
    if (pool, name) not in _managed_namespaces(cluster, unfinished=True):
        return _leave_in_ceph(pool, name, cluster)
    subject = _subject(pool, name)
    reason = "one with images stays"
    if blockers := forced_deletion_blockers(child, facts):
        return ObjectPlan(blocked=blockers)
    # With `emptied`, the role deletes the images instead of refusing.
    emptied = {"emptied": True} if is_forced(child, facts) else {}
    return ObjectPlan(
        changes=(Change(action=Action.REMOVE, subject=subject, reason=reason),),
        roles={
            ROLE: {"rados_namespaces_removed": [{"pool": pool, "name": name, **emptied}]},
            # Also delete the mirroring settings that we have stored for the namespace.
            **after_deletion(mirroring.namespace_target(child), facts),
        },
    )


def _leave_in_ceph(pool: str, name: str, cluster: Cluster) -> ObjectPlan:
    """Return the plan for a deleted resource whose RADOS namespace we do not manage.

    The namespace stays. The removal runs only in check mode (`checks`), where it fails while the
    namespace has images. The resource keeps its finalizer until that check succeeds.
    """
    existing = known.pools(cluster).get(pool)
    if existing is None or existing.erasure_coded:  # it cannot have RBD namespaces
        return ObjectPlan()
    checks = {ROLE: {"rados_namespaces_removed": [{"pool": pool, "name": name}]}}
    return takeover.leave_in_ceph(_subject(pool, name), checks=checks)


def pool_and_namespace(child: Child[NamespaceSpec]) -> tuple[str, str]:
    """Return the names of the pool and of the namespace in Ceph."""
    return child.spec.block_pool_name, child.spec.name or child.key.name


def qualified_name(child: Child[NamespaceSpec]) -> str:
    """Return `<pool>/<namespace>`. A RADOS namespace's name is unique only within its pool."""
    return "/".join(pool_and_namespace(child))


def created_namespaces(facts: Facts) -> Iterator[Child[NamespaceSpec]]:
    """Yield a CephBlockPoolRadosNamespace for each RADOS namespace that we created."""
    if facts.cluster is None:
        return
    for pool, name in sorted(_managed_namespaces(facts.cluster, unfinished=True)):
        key = ObjectKey(KIND, facts.namespace, name)
        if not takeover.was_taken_over(f"{KIND}/{pool}/{name}", facts.cluster):
            yield Child(key=key, spec=NamespaceSpec(block_pool_name=pool))


def client_profile(child: Child[NamespaceSpec]) -> ClientProfile:
    """Return the ClientProfile with which CSI drivers access the RADOS namespace."""
    pool, name = pool_and_namespace(child)
    kube_namespace = child.key.namespace
    return client_profiles.for_rados_namespace(
        kube_namespace, pool, name, chosen=child.spec.cluster_id
    )


def _is_named(child: Child[NamespaceSpec]) -> bool:
    """Return whether the RADOS namespace has a name.

    The unnamed default namespace always exists.
    """
    return child.spec.name != client_profiles.IMPLICIT


@derived
def _finished_namespaces(cluster: Cluster | None) -> frozenset[tuple[str, str]]:
    """Return the RADOS namespaces that we have finished creating and that still exist.

    If a pool cannot be read, assume that its namespaces exist.
    """
    if cluster is None:
        return frozenset()
    names_by_pool = {
        pool: set(names) for pool, names in cluster.rados_namespaces.items() if names is not None
    }
    managed = _managed_namespaces(cluster)
    return frozenset(
        (pool, name)
        for pool, name in managed
        if pool not in names_by_pool or name in names_by_pool[pool]
    )


def _unread_pool_notices(
    children: list[Child[NamespaceSpec]], cluster: Cluster | None
) -> Iterator[Reason]:
    for child in children:
        pool = child.spec.block_pool_name
        if cluster and cluster.rados_namespaces.get(pool, ()) is None:
            text = f"pool {pool} could not be read, so it is unknown if its namespaces are there"
            yield Reason(code=UNKNOWN.code, message=text, object=child.key)


def _managed_namespaces(
    cluster: Cluster, *, unfinished: bool = False
) -> frozenset[tuple[str, str]]:
    """Return the RADOS namespaces that we created or took over, each as (pool, name).

    If `unfinished` is true, the result includes namespaces whose creation was interrupted.
    Namespaces of a deleted pool are left out, because they were deleted with it.
    """
    ids = {pool.name: str(pool.id) for pool in cluster.pools or ()}
    # A marker counts only if it has the id that the pool has now.
    prefixes = ("", f"{NEW_MARK}-") if unfinished else ("",)
    namespaces = set()
    for key, text in (cluster.creation_markers or {}).items():
        if not key.startswith(f"{KIND}/"):
            continue
        _, pool, name = key.split("/", 2)
        valid_texts = {f"{prefix}{ids.get(pool)}" for prefix in prefixes}
        if text.removeprefix(TAKEN_PREFIX) in valid_texts:
            namespaces.add((pool, name))
    return frozenset(namespaces)


def _blocking_reasons(
    child: Child[NamespaceSpec], wanted: Objects, facts: Facts
) -> Iterator[Reason]:
    pool, name = pool_and_namespace(child)
    parent = next(iter(wanted.named(planning.KIND, pool)), None)
    existing_pool = known.pools(facts.cluster).get(pool)
    if parent is None:
        text = f"{_subject(pool, name)}: no CephBlockPool describes its pool. Add one with the "
        text += f"name {pool}, or {immutable.remedy_for_typo('blockPoolName', facts.platform)}"
        yield Reason(
            code="RadosNamespaceWaits",
            message=text,
            dangling=True,
            missing=((planning.KIND, pool),),
        )
    elif (
        parent.spec.name  # only built-in pools, such as `.mgr`, have this field
        or (existing_pool.erasure_coded if existing_pool else parent.spec.is_erasure_coded)
    ):
        text = f"{_subject(pool, name)}: its pool cannot hold images. Name a replicated pool"
        yield Reason(code="RadosNamespaceImpossible", message=text)
    elif existing_pool is None and _is_pool_blocked(parent, wanted, facts):
        text = f"{_subject(pool, name)} waits for its pool"
        yield Reason(code="RadosNamespaceWaits", message=text, transient=True)
    elif existing_pool and existing_pool.full and _is_missing(child, facts):
        # Its creation would hang until the timeout, and hold up all other resources.
        text = f"{_subject(pool, name)} cannot be made while its pool is full; raise the quota, "
        yield Reason(code="RadosNamespaceWaits", message=f"{text}or free some space")


def _is_missing(child: Child[NamespaceSpec], facts: Facts) -> bool:
    return _is_named(child) and pool_and_namespace(child) not in _finished_namespaces(facts.cluster)


def _is_pool_blocked(parent: Child[BlockPoolSpec], wanted: Objects, facts: Facts) -> bool:
    """Return whether something blocks the creation of the RADOS namespace's pool."""
    return bool(planning.plan_without_mirroring(replace(wanted, children=(parent,)), facts).blocked)


def _subject(pool: str, name: str) -> Subject:
    return Subject(Noun.NAMESPACE, name, Subject(Noun.POOL, pool))


def _change(child: Child[NamespaceSpec], cluster: Cluster | None) -> Change:
    """Return the plan's line for a namespace that is created, taken over, or created again.

    If its marker says that it was finished but Ceph lacks it, the line reports a data loss.
    """
    pool, name = pool_and_namespace(child)
    reason = "it separates the images of one tenant from others"
    creation = Change(
        action=Action.CREATE, subject=_subject(pool, name), reason=reason, object=child.key
    )
    marker = takeover.stored_record(f"{KIND}/{pool}/{name}", cluster)
    exists = cluster is not None and name in (cluster.rados_namespaces.get(pool) or ())
    if exists and not marker:
        return replace(takeover.announcement(creation.subject), object=child.key)
    is_lost = bool(marker) and not marker.startswith(NEW_MARK) and not exists
    return losses.mark(creation) if is_lost else creation
