"""The pool `.nfs`. Each CephNFS keeps its exports and the state of its clients there."""

from dataclasses import replace

from orchestrator.kinds import known
from orchestrator.kinds.pools import planning as pools
from orchestrator.model.facts import Facts, Pool
from orchestrator.model.objects import Objects
from orchestrator.model.plan import Action, Change, ObjectPlan, Reason
from orchestrator.model.subjects import Noun, Subject

NAME = ".nfs"


def existing(facts: Facts) -> Pool | None:
    return known.pools(facts.cluster).get(NAME)


def record(settings_hash: str, facts: Facts) -> str:
    """Return `<settings hash>-<pool id>`, which marks one RADOS object in `.nfs` as written.

    We store this text in the mons. A re-created pool has a new id, so the old text no longer
    matches. We then know that the RADOS object must be written again.
    """
    pool = existing(facts)
    return f"{settings_hash}-{pool.id if pool else 'none'}"


def plan(wanted: Objects, facts: Facts) -> ObjectPlan:
    """Plan the creation of the pool `.nfs` if it is missing.

    If a CephBlockPool describes this pool, we leave the creation to that CephBlockPool.
    """
    if existing(facts):
        return ObjectPlan()
    if facts.cluster and not any(osd.up and osd.in_ for osd in facts.cluster.osds):
        return ObjectPlan(blocked=(pools.NO_OSDS,))
    described = tuple(pool for pool in wanted.of(pools.KIND) if pools.pool_name(pool) == NAME)
    if not described:
        reason = f"with Ceph's defaults; a CephBlockPool with `name: {NAME}` chooses other settings"
        change = Change(action=Action.CREATE, subject=Subject(Noun.POOL, NAME), reason=reason)
        return ObjectPlan(changes=(change,))
    if pools.plan(replace(wanted, children=described), facts).blocked:
        text = f"NFS servers need the pool {NAME}, and {described[0].key} cannot be made yet"
        return ObjectPlan(blocked=(Reason(code="NfsPoolWaits", message=text, transient=True),))
    return ObjectPlan()
