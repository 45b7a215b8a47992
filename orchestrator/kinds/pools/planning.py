"""Plans which pools must be created or changed.

The plan refuses a pool that could never work, because Ceph itself does not check this.
"""

from dataclasses import dataclass, replace
from typing import Any

from orchestrator.kinds import takeover
from orchestrator.kinds.pools import changes, crush_steps, feasible, owners, statistics
from orchestrator.kinds.pools.placement_groups import Budget
from orchestrator.kinds.pools.spec import BlockPoolSpec, PoolSpec
from orchestrator.model import quantities
from orchestrator.model.facts import Cluster, Facts, Pool
from orchestrator.model.objects import Child, Objects
from orchestrator.model.plan import Change, ObjectPlan, Reason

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

    `name` is its name in Ceph. `application` says what uses the pool, such as `rbd`. `owner` is the
    tag that names the owning resource. `statistics` turns per-image RBD statistics on or off; None
    means no change.
    """

    name: str
    application: str
    spec: PoolSpec
    owner: str = ""
    statistics: bool | None = None
    take_over: bool = False
    """Whether the settings of a pool that somebody else created may be changed."""


def plan(wanted: Objects, facts: Facts) -> ObjectPlan:
    """The plan for all CephBlockPools."""
    return of([_wanted_pool(child, facts.cluster) for child in wanted.of(KIND)], facts.cluster)


def name_of(child: Child[BlockPoolSpec]) -> str:
    """The name of the pool in Ceph."""
    return child.spec.name or child.key.name


def _wanted_pool(child: Child[BlockPoolSpec], cluster: Cluster | None) -> WantedPool:
    name = name_of(child)
    own = {".mgr": "mgr", ".nfs": "nfs", ".rgw.root": "rgw"}.get(name, "rbd")
    return WantedPool(
        name=name,
        application=child.spec.application or own,
        spec=child.spec,
        owner=owners.note(KIND, name),
        take_over=takeover.is_allowed(child),
        statistics=statistics.wanted(name, child.spec, cluster),
    )


def of(wanted: list[WantedPool], cluster: Cluster | None) -> ObjectPlan:
    """Plan the given pools. They may be block pools, or belong to a filesystem or object store.

    If `cluster` is None, the cluster is new, and all pools must be created.
    """
    if cluster is not None and cluster.pools is None:
        return ObjectPlan(blocked=(UNKNOWN,))
    if cluster is not None and wanted and not any(osd.up and osd.in_ for osd in cluster.osds):
        return ObjectPlan(blocked=(NO_OSDS,))
    pools = {pool.name: pool for pool in (cluster.pools or () if cluster else ())}
    found = [_Judged(one, pools.get(one.name), cluster) for one in wanted]
    added = _reserve_placement_groups(found, pools, Budget(cluster)) if cluster else 0
    due = [one for one in found if one.changes and not one.blocked]
    return ObjectPlan(
        changes=tuple(change for one in due for change in one.changes),
        roles={ROLE: {VARIABLE: [entry(one.wanted, one.rule) for one in due]}} if due else {},
        blocked=tuple(reason for one in found for reason in one.blocked),
        notices=tuple(reason for one in found for reason in one.notices),
        placement_groups=added,
    )


def _reserve_placement_groups(
    judged: list["_Judged"], pools: dict[str, Pool], budget: Budget
) -> int:
    """Block the pools that exceed the limit. Return the number of copies that the others add."""
    added = 0
    for one in judged:
        name, spec = one.wanted.name, one.wanted.spec
        one.blocked = one.blocked or budget.reserve(name, spec, pools.get(name))
        added += 0 if one.blocked else budget.needed(spec, pools.get(name))
    return added


class _Judged:
    """Compares a wanted pool with the pool of this name in Ceph, if there is one."""

    def __init__(self, wanted: WantedPool, found: Pool | None, cluster: Cluster | None) -> None:
        name, spec = wanted.name, wanted.spec
        self.wanted, self.rule = wanted, ""
        self.changes = tuple(changes.of(name, wanted.application, spec, found, cluster))
        self.blocked, late = feasible.judged(name, spec, cluster) if cluster else ((), ())
        self.notices = (*late, *changes.left_out(name, spec))
        if found and cluster:
            self._compare(found, cluster)

    def _compare(self, found: Pool, cluster: Cluster) -> None:
        """Compare the existing pool with the manifest, and update the planned changes.

        A lack of OSDs blocks these changes only if the pool gets a new CRUSH rule, which moves its
        data.
        """
        wanted, owner = self.wanted, owners.next_tag(self.wanted.owner, found, cluster)
        self.wanted = replace(wanted, owner=owner)
        self.rule = changes.next_rule(wanted.spec, found, cluster)
        self.changes += (
            *changes.noted(owner, found, cluster),
            *statistics.changes(wanted.name, wanted.statistics),
        )
        if not self.rule:
            self.notices, self.blocked = (*self.blocked, *self.notices), ()
        self.notices += tuple(changes.kept(wanted.name, wanted.spec, found, cluster))
        if owners.is_foreign(wanted.owner, found, cluster) and not wanted.take_over:
            differing = differences(wanted, found, cluster)
            self.blocked += takeover.refusal(f"pool {wanted.name}", *differing)


def differences(
    wanted: WantedPool, found: Pool, cluster: Cluster
) -> tuple[list[Change], list[Reason]]:
    """Compare an existing pool with its manifest.

    Returns two lists: the differences that a run would fix, and those that would remain. If the
    existing pool has no application, the application is not compared.
    """
    application = wanted.application if found.applications else ""
    changed = [
        *changes.of(found.name, application, wanted.spec, found, cluster),
        *statistics.changes(found.name, wanted.statistics),
    ]
    return changed, list(changes.kept(found.name, wanted.spec, found, cluster))


def entry(wanted: WantedPool, rule: str = "") -> dict[str, Any]:
    """The pool as input for the Ansible module `ceph_pool`.

    Values that are the same as the module's defaults are left out.
    `rule` names the CRUSH rule to which an existing pool moves.
    """
    spec, coded = wanted.spec, wanted.spec.erasure_coded
    unit = str(quantities.whole(coded.stripe_unit)) if coded.stripe_unit else ""
    values = {
        "name": wanted.name,
        "size": spec.replicated.size,
        "data_chunks": coded.data_chunks,
        "coding_chunks": coded.coding_chunks,
        "algorithm": coded.algorithm,
        "stripe_unit": unit,
        "domains": coded.crush_num_failure_domains,
        "osds_per_domain": coded.crush_osds_per_failure_domain,
        "failure_domain": spec.failure_domain,
        "root": spec.crush_root,
        "device_class": spec.device_class,
        "steps": list(crush_steps.of(spec)),
        "rule": rule,
        "application": wanted.application,
        "owner": wanted.owner,
        "parameters": changes.parameters(spec),
    }
    limits = {
        "max_bytes": changes.most_bytes(spec),
        "max_objects": spec.quotas.max_objects,
        "statistics": wanted.statistics,
    }
    given = {name: value for name, value in values.items() if value}
    return {**given, **{name: value for name, value in limits.items() if value is not None}}
