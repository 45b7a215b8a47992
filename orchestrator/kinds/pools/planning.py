"""Plans which pools must be created or changed.

Ceph accepts some pool settings that can never work. So we check each pool first, and refuse it
if it has such settings.

Each pool has an owner tag that names its resource. A pool without this resource's tag is foreign:
it is changed only if it matches the manifest, or if the takeover is allowed. A setting that the
manifest no longer has (`dropped_settings`) gets its earlier value back.
"""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Any

from orchestrator.kinds import known, takeover
from orchestrator.kinds.mirroring.changes import join
from orchestrator.kinds.pools import (
    changes,
    crush_roots,
    crush_steps,
    feasible,
    history,
    mirroring,
    owners,
    pool_edits,
    statistics,
)
from orchestrator.kinds.pools.placement_groups import Budget, autoscaled_parameters
from orchestrator.kinds.pools.spec import BlockPoolSpec, PoolSpec
from orchestrator.model.facts import Cluster, Facts, Pool
from orchestrator.model.names import ObjectKey
from orchestrator.model.objects import Child, Objects
from orchestrator.model.plan import Change, ObjectPlan, Reason, assign_to
from orchestrator.model.subjects import Noun, Subject
from orchestrator.planning.moves import consequences
from orchestrator.planning.options import earlier_values
from orchestrator.shared import quantities

KIND = "CephBlockPool"
ROLE, VARIABLE = "pools", "pools_wanted"
UNKNOWN = Reason(
    code="PoolsUnknown",
    message="Ceph did not tell which pools there are, so none is made or changed",
    transient=True,
)
NO_OSDS = Reason(
    code="PoolsWait",
    message="pools are made once an OSD is up: without one, no data has a place",
    transient=True,
)


@dataclass(frozen=True, slots=True, kw_only=True)
class WantedPool:
    """A pool that a manifest asks for.

    - `name`: the pool's name in Ceph
    - `application`: what uses the pool, such as `rbd`
    - `owner`: the tag that names the owning resource, such as `CephFilesystem=files`
    - `key`: the resource, if it is a CephBlockPool
    - `statistics`: turns per-image RBD statistics on or off; None means no change
    """

    name: str
    application: str
    spec: PoolSpec
    owner: str = ""
    key: ObjectKey | None = None
    statistics: bool | None = None
    take_over: bool = False
    """Whether we may change the pool's settings even if somebody else created the pool."""
    dropped_settings: earlier_values.Dropped = earlier_values.NOTHING
    autoscaled_parameters: bool = False
    """Whether the `pg_num` of the manifest is left out, because the autoscaler decides."""


def plan(wanted: Objects, facts: Facts) -> ObjectPlan:
    """Return the plan for all CephBlockPools."""
    pools_plan = plan_without_mirroring(wanted, facts)
    cluster = facts.cluster
    # Mirroring is planned for the pools that this run writes, and for those that are ours already.
    managed_names = {entry["name"] for entry in pools_plan.roles.get(ROLE, {}).get(VARIABLE, ())}
    existing = (known.pools(cluster).get(pool_name(child)) for child in wanted.of(KIND))
    for pool in filter(None, existing):
        if cluster and not owners.is_foreign(owners.build_tag(KIND, pool.name), pool, cluster):
            managed_names.add(pool.name)
    managed_pools = [child for child in wanted.of(KIND) if pool_name(child) in managed_names]
    return join((pools_plan, *mirroring.plan_pools(managed_pools, wanted, facts)))


def plan_without_mirroring(wanted: Objects, facts: Facts) -> ObjectPlan:
    return plan_pools(
        [wanted_pool(child, facts.cluster) for child in wanted.of(KIND)],
        facts.cluster,
        crush_roots.root_for_cluster(wanted),
    )


def pool_name(child: Child[BlockPoolSpec]) -> str:
    """Return the name of the pool in Ceph."""
    return child.spec.name or child.key.name


def wanted_pool(child: Child[BlockPoolSpec], cluster: Cluster | None) -> WantedPool:
    name = pool_name(child)
    default_application = {
        ".mgr": "mgr",
        ".nfs": "nfs",
        ".nvmeof": "nvmeof-meta",
        ".rgw.root": "rgw",
    }.get(name, "rbd")
    return WantedPool(
        name=name,
        application=child.spec.application or default_application,
        spec=child.spec,
        owner=owners.build_tag(KIND, name),
        key=child.key,
        take_over=takeover.is_allowed(child),
        statistics=statistics.state_to_set(name, child.spec, cluster),
    )


def plan_pools(wanted: list[WantedPool], cluster: Cluster | None, root: str) -> ObjectPlan:
    """Plan the given pools. They may be block pools, or belong to a filesystem or object store.

    If `cluster` is None, the cluster is new, and all pools must be created. `root` is the
    CRUSH root of the cluster.
    """
    if cluster is not None and cluster.pools is None:
        return ObjectPlan(blocked=(UNKNOWN,))
    if cluster is not None and wanted and not any(osd.up and osd.in_ for osd in cluster.osds):
        return ObjectPlan(blocked=(NO_OSDS,))
    pools = known.pools(cluster)  # the pools that exist in Ceph, by name
    wanted = [resolve(pool, pools.get(pool.name), cluster, root) for pool in wanted]
    compared = [_ComparedPool(pool, pools.get(pool.name), cluster) for pool in wanted]
    added = _reserve_placement_groups(compared, pools, Budget(cluster)) if cluster else 0
    changed = [pool for pool in compared if pool.changes and not pool.blocked]
    return ObjectPlan(
        changes=tuple(
            change for pool in changed for change in assign_to(pool.wanted.key, pool.changes)
        ),
        roles={ROLE: {VARIABLE: [module_input(pool.wanted, pool.rule) for pool in changed]}}
        if changed
        else {},
        blocked=tuple(
            reason for pool in compared for reason in assign_to(pool.wanted.key, pool.blocked)
        ),
        notices=tuple(
            reason for pool in compared for reason in assign_to(pool.wanted.key, pool.notices)
        ),
        placement_groups=added,
    )


def resolve(
    wanted: WantedPool, existing: Pool | None, cluster: Cluster | None, root: str
) -> WantedPool:
    """Return the pool with its effective spec.

    This fills in the CRUSH root and the stretch rule, lets `parameters.size` override
    `replicated.size`, resets settings that the manifest has dropped, and leaves out a `pg_num` that
    the autoscaler would undo.
    """
    spec = crush_steps.in_stretch_mode(wanted.spec, cluster)
    values: dict[str, Any] = {
        "crush_root": spec.crush_root or crush_roots.root_for_pool(root, existing, cluster)
    }
    parameters = dict(spec.parameters)
    if spec.is_replicated and (size := parameters.pop("size", "")):
        values["replicated"] = spec.replicated.model_copy(update={"size": int(size)})
        values["parameters"] = parameters
    spec = spec.model_copy(update=values)
    dropped = earlier_values.NOTHING
    if existing and cluster:
        dropped = history.dropped_settings(spec, existing, cluster)
    spec = history.with_earlier_values(spec, dropped)
    autoscaled_names = autoscaled_parameters(spec, existing) if existing else ()
    if autoscaled_names:
        remaining = {
            name: value for name, value in spec.parameters.items() if name not in autoscaled_names
        }
        spec = spec.model_copy(update={"parameters": remaining})
    return replace(
        wanted, spec=spec, dropped_settings=dropped, autoscaled_parameters=bool(autoscaled_names)
    )


def _reserve_placement_groups(
    planned_pools: list["_ComparedPool"], existing_pools: Mapping[str, Pool], budget: Budget
) -> int:
    """Refuse each planned pool that would exceed Ceph's limit `mon_max_pg_per_osd`.

    Return the number of PG replicas that the accepted pools add to the cluster.
    """
    added = 0
    for pool in planned_pools:
        name = pool.wanted.name
        spec = pool.wanted.spec
        if not pool.blocked:
            pool.blocked = budget.reserve(name, spec, existing_pools.get(name))
        if not pool.blocked:
            added += budget.needed(spec, existing_pools.get(name))
    return added


class _ComparedPool:
    """Compares a pool in a manifest with the pool of the same name in Ceph, if it exists.

    - `rule`: the name of the new CRUSH rule to which an existing pool must move, or ""
    - `blocked`: the reasons why the pool is refused
    """

    def __init__(self, wanted: WantedPool, existing: Pool | None, cluster: Cluster | None) -> None:
        name = wanted.name
        spec = wanted.spec
        self.wanted = wanted
        self.rule = ""
        self.changes = tuple(
            changes.pool_changes(name, wanted.application, spec, existing, cluster)
        )
        self.blocked, undersized = feasible.check_pool(name, spec, cluster) if cluster else ((), ())
        if existing and changes.immutable_difference(spec, existing):
            # The manifest changes something that is fixed at a pool's creation. So the check was
            # about a pool that will never exist, and its results do not apply.
            self.blocked = undersized = ()
        is_block_pool = wanted.owner.startswith(f"{KIND}=")
        self.notices: tuple[Reason, ...] = undersized
        if existing and wanted.autoscaled_parameters:
            self.notices += (changes.autoscaler_notice(existing),)
        if not is_block_pool:
            self.notices += tuple(changes.ignored_field_notices(name, spec))
        if existing and cluster:
            self._compare(existing, cluster)
        elif cluster:
            # If the pool existed before, the plan must show that its data is lost.
            self.changes = tuple(
                history.mark_if_lost(change, name, cluster) for change in self.changes
            )

    def _compare(self, existing: Pool, cluster: Cluster) -> None:
        """Compare the existing pool with the manifest, and update the planned changes.

        If the cluster has too few OSDs for the pool, the result depends on the change:

        - A change that needs a new CRUSH rule is refused, because it would move data.
        - So is one that raises `min_size`, because it would stop the pool.
        - Any other change is allowed, and the user gets a notice.
        """
        wanted = self.wanted
        owner = owners.next_tag(self.wanted.owner, existing, cluster)
        self.wanted = replace(wanted, owner=owner)
        self.rule = changes.new_crush_rule_name(wanted.spec, existing, cluster)
        # `moves` describes a change of size or CRUSH rule, for the forecast of where data goes.
        moves = (
            pool_edits.data_moving_edits(wanted.spec, existing, self.rule) if self.changes else ()
        )
        if moves:
            # All changes of a pool are applied together, so attach the data movement to the first.
            self.changes = (replace(self.changes[0], moves=moves), *self.changes[1:])
        self.changes += (
            *changes.owner_tag_changes(owner, existing, cluster),
            *statistics.changes(wanted.name, wanted.statistics),
            # Settings that left the manifest, keep their value, and are no longer managed by us.
            *wanted.dropped_settings.releases(Subject(Noun.POOL, wanted.name).part),
        )
        if changes.raises_min_size(wanted.spec, existing, cluster):
            outages = feasible.outage_blockers(wanted.name, wanted.spec, cluster)
            self.blocked = self.blocked or tuple(outages)
        elif not self.rule:
            self.notices = (*self.blocked, *self.notices)
            self.blocked = ()
        # Refuse the change if the forecast does not show enough room for the moved data.
        self.blocked += tuple(
            consequences.blocking_reasons(Subject(Noun.POOL, wanted.name), cluster)
        )
        self.notices += tuple(
            changes.unapplied_setting_notices(wanted.name, wanted.spec, existing, cluster)
        )
        if owners.is_foreign(wanted.owner, existing, cluster) and not wanted.take_over:
            differing = differences(wanted, existing, cluster)
            self.blocked += takeover.refuse_if_different(
                Subject(Noun.POOL, wanted.name), *differing
            )


def differences(
    wanted: WantedPool, existing: Pool, cluster: Cluster
) -> tuple[list[Change], list[Reason]]:
    """Return the differences between an existing pool and its manifest, as two lists.

    The first list has the differences that we can fix. The second list has the others.

    If the existing pool has no application tag, such as `rbd`, that tag is ignored.
    """
    application = wanted.application if existing.applications else ""
    changed = [
        *changes.pool_changes(existing.name, application, wanted.spec, existing, cluster),
        *statistics.changes(existing.name, wanted.statistics),
    ]
    return changed, list(
        changes.unapplied_setting_notices(existing.name, wanted.spec, existing, cluster)
    )


def module_input(wanted: WantedPool, rule: str = "") -> dict[str, Any]:
    """Return the pool as input for the Ansible module `ceph_pool`.

    Values that are the same as the module's defaults are left out.
    `rule` names the CRUSH rule to which an existing pool moves.
    """
    spec = wanted.spec
    erasure_coded = wanted.spec.erasure_coded
    unit = str(quantities.whole(erasure_coded.stripe_unit)) if erasure_coded.stripe_unit else ""
    values = {
        "name": wanted.name,
        "size": spec.replicated.size,
        "data_chunks": erasure_coded.data_chunks,
        "coding_chunks": erasure_coded.coding_chunks,
        "algorithm": erasure_coded.algorithm,
        "stripe_unit": unit,
        "domains": erasure_coded.crush_num_failure_domains,
        "osds_per_domain": erasure_coded.crush_osds_per_failure_domain,
        "failure_domain": spec.failure_domain,
        "root": spec.crush_root,
        "device_class": spec.device_class,
        "steps": list(crush_steps.rule_steps(spec)),
        "rule": rule,
        "application": wanted.application,
        "owner": wanted.owner,
        "parameters": changes.parameters(spec),
        "released": list(wanted.dropped_settings.names),
    }
    values_that_may_be_zero = {
        "max_bytes": changes.quota_bytes(spec),
        "max_objects": spec.quotas.max_objects,
        "statistics": wanted.statistics,
    }
    non_empty_values = {name: value for name, value in values.items() if value}
    return {
        **non_empty_values,
        **{name: value for name, value in values_that_may_be_zero.items() if value is not None},
    }
