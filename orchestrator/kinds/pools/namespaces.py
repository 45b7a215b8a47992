"""Plans the work for CephBlockPoolRadosNamespaces. A namespace is made once its pool exists.

Namespaces are stored in their pool, and only `rbd` can list them. So the mons store a record of
each namespace that we have made, and a look at the cluster need not read pools.
"""

from collections.abc import Iterator
from dataclasses import replace

from orchestrator.kinds.pools import planning
from orchestrator.kinds.pools.namespace_spec import NamespaceSpec
from orchestrator.kinds.pools.removal import is_forced
from orchestrator.kinds.pools.spec import BlockPoolSpec
from orchestrator.model import client_profiles
from orchestrator.model.client_profiles import ClientProfile
from orchestrator.model.facts import Cluster, Facts
from orchestrator.model.names import ObjectKey
from orchestrator.model.objects import Child, Objects
from orchestrator.model.plan import Action, Change, ObjectPlan, Reason

KIND = "CephBlockPoolRadosNamespace"
ROLE = "rados_namespaces"
UNKNOWN = Reason(
    code="RadosNamespacesUnknown",
    message="Ceph did not tell which pools and namespaces there are, so no namespace is changed",
    transient=True,
)


def plan(wanted: Objects, facts: Facts) -> ObjectPlan:
    """The plan for all CephBlockPoolRadosNamespaces."""
    children = [child for child in wanted.of(KIND) if not child.deleting]
    if not children:
        return ObjectPlan()
    if facts.cluster and None in (facts.cluster.made, facts.cluster.pools):
        return ObjectPlan(blocked=(UNKNOWN,))
    blocked = {child.key: tuple(_blocked(child, wanted, facts)) for child in children}
    there = _there(facts.cluster) if facts.cluster else frozenset()
    due = {
        place_of(child): child
        for child in children
        if not blocked[child.key] and _is_named(child) and place_of(child) not in there
    }
    entries = [{"pool": pool, "name": name} for pool, name in due]
    return ObjectPlan(
        changes=tuple(_change(pool, name) for pool, name in due),
        roles={ROLE: {"rados_namespaces_wanted": entries}} if due else {},
        blocked=tuple(reason for reasons in blocked.values() for reason in reasons),
        notices=tuple(reason for child in children for reason in _left_out(child)),
    )


def removal(child: Child[NamespaceSpec], facts: Facts) -> ObjectPlan:
    """The plan that removes the namespace of a deleted object.

    The hosts refuse to remove a namespace that still has images or trash.
    """
    cluster = facts.cluster
    if cluster is None or None in (cluster.made, cluster.pools):
        return ObjectPlan(blocked=(UNKNOWN,))
    pool, name = place = place_of(child)
    if not _is_named(child) or place not in _there(cluster):
        return ObjectPlan()
    subject, reason = _subject(pool, name), "one with images stays"
    emptied = {"emptied": True} if is_forced(child, facts) else {}
    return ObjectPlan(
        changes=(Change(action=Action.REMOVE, subject=subject, reason=reason),),
        roles={ROLE: {"rados_namespaces_removed": [{"pool": pool, "name": name, **emptied}]}},
    )


def place_of(child: Child[NamespaceSpec]) -> tuple[str, str]:
    """The names of the pool and of the namespace in Ceph."""
    return child.spec.block_pool_name, child.spec.name or child.key.name


def called(child: Child[NamespaceSpec]) -> str:
    """The name of the namespace with that of its pool, because others may have such a namespace."""
    return "/".join(place_of(child))


def made(facts: Facts) -> Iterator[Child[NamespaceSpec]]:
    """The CephBlockPoolRadosNamespaces whose namespaces we have made."""
    for pool, name in sorted(_there(facts.cluster)) if facts.cluster else ():
        key = ObjectKey(KIND, facts.namespace, name)
        yield Child(key=key, spec=NamespaceSpec(block_pool_name=pool))


def profile(child: Child[NamespaceSpec]) -> ClientProfile:
    """How CSI drivers reach the namespace."""
    pool, name = place_of(child)
    own = child.key.namespace
    return client_profiles.of_rados_namespace(own, pool, name, chosen=child.spec.cluster_id)


def _is_named(child: Child[NamespaceSpec]) -> bool:
    """Whether Ceph must know the namespace. The unnamed part of a pool is always there."""
    return child.spec.name != client_profiles.IMPLICIT


def _there(cluster: Cluster) -> frozenset[tuple[str, str]]:
    """The pools and names of the namespaces that we have made.

    If a pool was deleted, its namespaces are gone, so their records are left out.
    """
    ids = {pool.name: str(pool.id) for pool in cluster.pools or ()}
    places = (
        (key.split("/", 2), text)
        for key, text in (cluster.made or {}).items()
        if key.startswith(f"{KIND}/")
    )
    return frozenset((pool, name) for (_, pool, name), text in places if text == ids.get(pool))


def _blocked(child: Child[NamespaceSpec], wanted: Objects, facts: Facts) -> Iterator[Reason]:
    pool, name = place_of(child)
    parent = next((one for one in wanted.of(planning.KIND) if one.key.name == pool), None)
    pools = (facts.cluster.pools if facts.cluster else None) or ()
    found = next((one for one in pools if one.name == pool), None)
    if parent is None:
        text = f"{_subject(pool, name)}: no CephBlockPool describes its pool. Add one with the "
        yield Reason(
            code="RadosNamespaceWaits", message=f"{text}name {pool}, or correct blockPoolName"
        )
    elif parent.spec.name or parent.spec.is_erasure_coded or (found and found.erasure_coded):
        text = f"{_subject(pool, name)}: its pool cannot hold images. Name a replicated pool"
        yield Reason(code="RadosNamespaceImpossible", message=text)
    elif found is None and _is_blocked(parent, wanted, facts):
        text = f"{_subject(pool, name)} waits for its pool"
        yield Reason(code="RadosNamespaceWaits", message=text, transient=True)


def _is_blocked(parent: Child[BlockPoolSpec], wanted: Objects, facts: Facts) -> bool:
    """Whether the pool cannot be made now."""
    return bool(planning.plan(replace(wanted, children=(parent,)), facts).blocked)


def _subject(pool: str, name: str) -> str:
    return f"namespace {name} of pool {pool}"


def _change(pool: str, name: str) -> Change:
    reason = "it separates the images of one tenant from others"
    return Change(action=Action.CREATE, subject=_subject(pool, name), reason=reason)


def _left_out(child: Child[NamespaceSpec]) -> Iterator[Reason]:
    if child.spec.mirroring:
        text = f"{_subject(*place_of(child))} is not mirrored: spec.mirroring has no effect yet"
        yield Reason(code="RadosNamespaceIncomplete", message=text)
