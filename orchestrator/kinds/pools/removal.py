"""Plans what must be removed from Ceph after a CephBlockPool was deleted.

The plan removes the pool, its CRUSH rule and its erasure code profile.
"""

from collections.abc import Collection, Iterator, Mapping
from typing import Any

from orchestrator.kinds import known, takeover
from orchestrator.kinds.mirroring import tokens
from orchestrator.kinds.mirroring.changes import after_deletion
from orchestrator.kinds.pools import mirroring, owners, planning
from orchestrator.kinds.pools.spec import BlockPoolSpec
from orchestrator.model.derived import derived
from orchestrator.model.facts import Cluster, Facts, Pool
from orchestrator.model.names import ObjectKey
from orchestrator.model.objects import Child
from orchestrator.model.plan import Action, Change, ObjectPlan, Reason
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning.mgrs import failed_modules
from orchestrator.shared import wording

VARIABLE = "pools_removed"
FORCED = "rook.io/force-deletion"
"""Rook's annotation that forces a deletion: the resource's RBD images are deleted too."""


def plan(child: Child[BlockPoolSpec], facts: Facts) -> ObjectPlan:
    """Return the plan that removes the pool of a deleted CephBlockPool.

    The Ansible role refuses to remove a pool that still has images, snapshots or trash, unless the
    deletion is forced.

    Built-in pools such as `.mgr` are never removed. They hold the state of Ceph and its gateways,
    and several CephBlockPools may name the same built-in pool.
    """
    if child.spec.name:  # only a built-in pool has `spec.name`
        return ObjectPlan()
    name = planning.pool_name(child)
    if facts.cluster is None or facts.cluster.pools is None:
        return ObjectPlan(blocked=(planning.UNKNOWN,))
    if not _has_leftovers(name, facts.cluster):
        return ObjectPlan()
    exists = any(pool.name == name for pool in facts.cluster.pools)
    # In Kubernetes, a pool that we neither created nor took over stays in Ceph.
    if (
        facts.platform.deletes_like_rook
        and exists
        and not owners.managed_pools(planning.KIND, name, facts.cluster)
    ):
        if facts.cluster.creation_markers is None:  # our markers could not be read
            return ObjectPlan(blocked=(planning.UNKNOWN,))
        return takeover.leave_in_ceph(Subject(Noun.POOL, name))
    change = Change(
        action=Action.REMOVE,
        subject=Subject(Noun.POOL, name),
        reason=data_loss_message([name], facts.cluster),
    )
    return _deletion(child, facts, change)


def _deletion(child: Child[BlockPoolSpec], facts: Facts, change: Change) -> ObjectPlan:
    name = planning.pool_name(child)
    if blockers := forced_deletion_blockers(child, facts):
        return ObjectPlan(blocked=blockers)
    force_variables = {"pools_emptied": [name]} if is_forced(child, facts) else {}
    mirroring_cleanup_roles = after_deletion(mirroring.pool_target(child), facts)
    return ObjectPlan(
        changes=(change,),
        roles={planning.ROLE: {VARIABLE: [name], **force_variables}, **mirroring_cleanup_roles},
    )


def forced_deletion_blockers(child: Child[Any], facts: Facts) -> tuple[Reason, ...]:
    """Return a blocker if the deletion is forced but the mgr module `rbd_support` has failed."""
    if not is_forced(child, facts):
        return ()
    return failed_modules.blocking_reasons(facts, "rbd_support", f"{FORCED} of {child.key}")


def is_forced(child: Child[Any], facts: Facts) -> bool:
    """Return whether deleting the resource also deletes its RBD images.

    Always False outside Kubernetes.
    """
    return facts.platform.deletes_like_rook and child.annotations.get(FORCED) == "true"


def data_loss_message(names: Collection[str], cluster: Cluster) -> str:
    """Return a message that says how much data is lost if the given pools are deleted."""
    pools = known.pools(cluster)
    stored = sum(pools[name].stored for name in set(names) if name in pools)
    return f"{wording.format_bytes(stored)} of data are lost" if stored else "it has no data"


def created_block_pools(facts: Facts) -> Iterator[Child[BlockPoolSpec]]:
    """Yield a CephBlockPool for each block pool that we created.

    Built-in pools such as `.mgr` are skipped, because they are never deleted.
    """
    for name in owners.creator_names(planning.KIND, facts.cluster) if facts.cluster else ():
        if not name.startswith("."):
            key = ObjectKey(planning.KIND, facts.namespace, name)
            yield Child(key=key, spec=BlockPoolSpec())


def _has_leftovers(name: str, cluster: Cluster) -> bool:
    """Return whether the pool or its CRUSH rule must still be removed.

    We remove the pool first, so an interrupted run can leave only the rule behind. If another
    pool uses the rule, we keep it.
    """
    pools = cluster.pools or ()
    if any(pool.name == name for pool in pools):
        return True
    used_rules = {pool.rule for pool in pools}
    return name not in used_rules and any(rule.name == name for rule in cluster.crush_rules or ())


def _layout_in_ceph(pool: Pool, cluster: Cluster) -> dict[str, str]:
    """Return the pool's type and failure domain. An edit of either may have been refused."""
    return {
        "type": "Erasure Coded" if pool.erasure_coded else "Replicated",
        "failureDomain": _failure_domains(cluster).get(pool.rule, ""),
    }


@derived
def _failure_domains(cluster: Cluster) -> Mapping[str, str]:
    return {rule.name: rule.failure_domain for rule in cluster.crush_rules}


def status_fields(child: Child[BlockPoolSpec], facts: Facts) -> Mapping[str, Any]:
    """Return the fields of the status that only pools have."""
    pool = known.pools(facts.cluster).get(planning.pool_name(child))
    info = _layout_in_ceph(pool, facts.cluster) if pool and facts.cluster else {}
    if tokens.has_secret(child, facts):
        info["rbdMirrorBootstrapPeerSecretName"] = tokens.secret_name(child)
    fields = {"info": info, **mirroring.pool_status(child, facts)}
    return fields if pool is None else {**fields, "poolID": pool.id}
