"""Plans the section `mirroring` of CephBlockPools and CephBlockPoolRadosNamespaces.

A `Target` is the mirrored pool or RADOS namespace. A CephBlockPoolRadosNamespace with the name
`IMPLICIT` stands for the pool's unnamed default namespace. Its mirroring settings are merged into
those of the pool.

These modules are shared with the mirroring of filesystems:

- `changes` plans to turn mirroring on or off. An "entry" is its input for the Ansible module.
- `tokens` plans the Secret with the token that lets another cluster add this one as its peer.
- `peers` reads the Secrets with the tokens of other clusters.
- `reported` turns what Ceph reports about the mirroring into notices and status fields.

`@derived` caches a function's result.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any

from orchestrator.kinds import takeover
from orchestrator.kinds.mirroring import changes, health, peer_key, peers, reported, tokens
from orchestrator.kinds.mirroring.target import POOL, Target
from orchestrator.kinds.pools.namespace_spec import NamespaceSpec
from orchestrator.kinds.pools.spec import BlockPoolSpec, SnapshotSchedule
from orchestrator.model.applications.access import Access
from orchestrator.model.applications.client_profiles import IMPLICIT
from orchestrator.model.applications.replication import Replication
from orchestrator.model.daemons import key_generations
from orchestrator.model.derived import derived, grouped
from orchestrator.model.facts import Facts
from orchestrator.model.objects import Child, Objects
from orchestrator.model.plan import ObjectPlan, Reason, assign_to

Pool = Child[BlockPoolSpec]
Namespace = Child[NamespaceSpec]
_POOL_KIND, _NAMESPACE_KIND = "CephBlockPool", "CephBlockPoolRadosNamespace"
_INIT_ONLY = "init-only"


def pool_target(child: Pool) -> Target:
    return Target(POOL, child.spec.name or child.key.name)


def namespace_target(child: Namespace) -> Target:
    """Return the mirroring target for a RADOS namespace.

    The target for the unnamed default namespace is the pool itself.
    """
    name = child.spec.name or child.key.name
    return Target(POOL, child.spec.block_pool_name, "" if name == IMPLICIT else name)


def is_mirrored(child: Pool) -> bool:
    return child.spec.mirroring.enabled and not child.spec.is_erasure_coded


def plan_pools(children: Sequence[Pool], wanted: Objects, facts: Facts) -> Iterator[ObjectPlan]:
    """Yield the mirroring plans for CephBlockPools.

    `children` are the pools that will exist after this run.
    """
    mirrored = [child for child in children if is_mirrored(child)]
    pool_plans = [_turn_on(child, wanted, facts).assigned_to(child.key) for child in mirrored]
    # `peer_key` rotates the key of the Ceph user for mirror peers. The tokens contain that key.
    key_rotation = peer_key.plan(
        wanted, facts, needed=any(pool_plan.changes for pool_plan in pool_plans)
    )
    yield from (key_rotation, *pool_plans)
    for child, pool_plan in zip(mirrored, pool_plans, strict=True):
        renewed = bool(pool_plan.changes or key_rotation.changes)
        yield tokens.plan_secret(child, pool_target(child), facts, renewed=renewed).assigned_to(
            child.key
        )
        yield ObjectPlan(notices=assign_to(child.key, reported.notices(pool_target(child), facts)))
    if mirrored:
        # As in Rook, the CephCluster also gets a Secret with the token.
        owner = tokens.cluster_as_owner(wanted)
        first_pool = mirrored[0]
        renewed = any(part.changes for part in (key_rotation, *pool_plans))
        secret_plan = tokens.plan_secret(owner, pool_target(first_pool), facts, renewed=renewed)
        yield secret_plan.assigned_to(first_pool.key)
    still_mirrored = _mirrored_pools(wanted)
    for child in children:
        if pool_target(child) not in still_mirrored:
            yield _turn_off(child, wanted, facts).assigned_to(child.key)


def _turn_on(child: Pool, wanted: Objects, facts: Facts) -> ObjectPlan:
    """Plan a pool's mirroring, with the settings of its default namespace merged in.

    Only one peer is used: the pool's first, or else the first that a CephRBDMirror names for this
    pool. The latter is `kept`: it stays in Ceph when the manifest no longer names it.
    """
    target = pool_target(child)
    section = child.spec.mirroring
    peer_secrets = peers.secret_names(child)[:1]
    daemon_secrets = () if peer_secrets else peers.from_daemons(target, wanted, facts)[:1]
    entry: dict[str, Any] = {
        "mode": section.mode,
        "remote_namespace": "",
        "cluster_namespace": child.key.namespace,
        "schedules": _schedules(section.snapshot_schedules),
        "peers": [
            *peers.entries(peer_secrets, facts),
            *peers.entries(daemon_secrets, facts, kept=True),
        ],
        **takeover.module_option(child),  # `take_over: true`, if an annotation allows a takeover
    }
    for namespace in _mirrored_namespaces(wanted).get(target.name, ()):
        if namespace_target(namespace) == target and _modes_agree(namespace, child):
            default_namespace_entry = _namespace_entry(namespace)
            extra_schedules = [
                schedule
                for schedule in default_namespace_entry["schedules"]
                if schedule not in entry["schedules"]
            ]
            entry |= {
                **default_namespace_entry,
                "schedules": [*entry["schedules"], *extra_schedules],
            }
    return changes.turn_on(target, entry, facts)


@derived
def _mirrored_namespaces(wanted: Objects) -> Mapping[str, Sequence[Namespace]]:
    """Return the RADOS namespaces that ask for mirroring, by their pool."""
    mirrored = (child for child in wanted.of(_NAMESPACE_KIND) if child.spec.mirroring)
    return grouped(mirrored, lambda child: child.spec.block_pool_name)


def _turn_off(child: Pool, wanted: Objects, facts: Facts) -> ObjectPlan:
    """Plan to end a pool's mirroring, unless one of its namespaces still asks for mirroring.

    Mirroring that somebody else turned on ends only with an explicit `enabled: false` (`asked`).
    """
    target = pool_target(child)
    off_plan = changes.turn_off(
        target, facts, asked="enabled" in child.spec.mirroring.model_fields_set
    )
    mirrored = _mirrored_namespaces(wanted).get(target.name, ()) if off_plan.changes else ()
    if names := [namespace.key.name for namespace in mirrored]:
        text = f"the {target.subject} stays: its namespaces {', '.join(names)} ask for mirroring"
        return ObjectPlan(blocked=(Reason(code="MirroringImpossible", message=text),))
    return (
        off_plan
        if off_plan.blocked
        else changes.join((off_plan, tokens.plan_secret_removal(child, facts)))
    )


def plan_namespaces(
    children: Sequence[Namespace], wanted: Objects, facts: Facts
) -> Iterator[ObjectPlan]:
    """Yield the mirroring plans for RADOS namespaces.

    `children` are the namespaces that will exist after this run. Several resources may describe the
    same RADOS namespace. The first one by name then decides, and the others must agree with it.
    """
    first_by_target = _first_mirrored_namespaces(wanted)
    for child in children:
        target = namespace_target(child)
        if not child.spec.mirroring:
            if target.namespace and target not in first_by_target:
                yield changes.turn_off(target, facts, asked=False).assigned_to(child.key)
        elif why := _namespace_blocker(
            child, first_by_target[target], wanted.named(_POOL_KIND, child.spec.block_pool_name)[0]
        ):
            text = f"{child.key} is not mirrored as it asks: {why}"
            blocker = Reason(code="MirroringImpossible", message=text, object=child.key)
            yield ObjectPlan(blocked=(blocker,))
        elif target.namespace and first_by_target[target].key == child.key:
            yield changes.turn_on(target, _namespace_entry(child), facts).assigned_to(child.key)
            yield ObjectPlan(notices=assign_to(child.key, reported.notices(target, facts)))


def _namespace_blocker(child: Namespace, first: Namespace, pool: Pool) -> str:
    """Return why `child` cannot be mirrored, or "". `first` decides for the same namespace."""
    if pool.spec.is_erasure_coded:
        return f"{pool.key} has spec.erasureCoded, and only replicated pools are mirrored"
    if not is_mirrored(pool):
        return f"its pool is not mirrored. Set mirroring.enabled in {pool.key}"
    if first.spec.mirroring != child.spec.mirroring:
        return f"{first.key} names the same namespace with other settings. Make them agree"
    if not namespace_target(child).namespace and not _modes_agree(child, pool):
        return f"{pool.key} has another mode for the same images. Give it the mode {_INIT_ONLY}"
    return ""


def _modes_agree(default_namespace: Namespace, pool: Pool) -> bool:
    return pool.spec.mirroring.mode in {_INIT_ONLY, _namespace_entry(default_namespace)["mode"]}


def _namespace_entry(child: Namespace) -> dict[str, Any]:
    section = child.spec.mirroring
    if section is None:
        raise AssertionError(f"{child.key} is not mirrored")
    remote = section.remote_namespace
    remote = namespace_target(child).namespace if remote is None else remote
    return {
        "mode": section.mode or "image",
        "remote_namespace": "" if remote == IMPLICIT else remote,
        "schedules": _schedules(section.snapshot_schedules),
        **takeover.module_option(child),
    }


def _schedules(listed: Iterable[SnapshotSchedule]) -> list[dict[str, str]]:
    pairs = dict.fromkeys(
        (schedule.interval, schedule.start_time) for schedule in listed if schedule.interval
    )
    return [{"path": "", "interval": interval, "start": start} for interval, start in pairs]


@derived
def _mirrored_pools(wanted: Objects) -> frozenset[Target]:
    """Return the pools that any CephBlockPool asks to mirror. Two may describe the same pool.

    An added `erasureCoded` must not end the mirroring, because the pool stays replicated.
    """
    pools = (child for child in wanted.of(_POOL_KIND) if not child.deleting)
    return frozenset(pool_target(child) for child in pools if child.spec.mirroring.enabled)


@derived
def _first_mirrored_namespaces(wanted: Objects) -> Mapping[Target, Namespace]:
    """Return for each mirrored RADOS namespace the first resource, by name, that describes it."""
    first_by_target: dict[Target, Namespace] = {}
    last_to_first = sorted(
        wanted.of(_NAMESPACE_KIND), key=lambda child: child.key.name, reverse=True
    )
    for child in last_to_first:
        if child.spec.mirroring and not child.deleting:
            first_by_target[namespace_target(child)] = child  # this replaces any later name
    return first_by_target


def peer_access(child: Pool, wanted: Objects, facts: Facts) -> Access:
    """Say which token `orchestrator credentials --peer-token` must read for the pool."""
    del wanted
    return tokens.access(child, pool_target(child), facts)


def pool_poll_seconds(child: Pool) -> float | None:
    return reported.poll_seconds(child.spec.status_check.mirror) if is_mirrored(child) else None


def namespace_poll_seconds(child: Namespace) -> float | None:
    return reported.poll_seconds() if child.spec.mirroring else None


def pool_status(child: Pool, facts: Facts) -> dict[str, Any]:
    target = pool_target(child)
    if not target.stored_settings(facts):  # we do not mirror this pool
        return {}
    polled = (
        {}
        if child.spec.status_check.mirror.disabled
        else reported.image_status_fields(target, facts)
    )
    return {**polled, "cephx": {"peerToken": dict(key_generations.peer_status(facts).document)}}


def namespace_status(child: Namespace, facts: Facts) -> dict[str, Any]:
    """Return the fields while the namespace is mirrored, even if an edit that ends it waits."""
    target = namespace_target(child)
    is_only_the_pool = not (target.namespace or child.spec.mirroring)
    return {} if is_only_the_pool else reported.image_status_fields(target, facts)


def pool_replication(child: Pool, facts: Facts) -> Iterable[Replication]:
    return health.image_replication(child.key, pool_target(child), facts)


def namespace_replication(child: Namespace, facts: Facts) -> Iterable[Replication]:
    """Return the health of a named RADOS namespace. The pool reports the default namespace."""
    target = namespace_target(child)
    return health.image_replication(child.key, target, facts) if target.namespace else ()
