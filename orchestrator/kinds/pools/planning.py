"""Plans which pools must be created or changed.

The plan refuses a pool that could never work, because Ceph itself does not check this.
"""

from dataclasses import dataclass
from typing import Any

from orchestrator.kinds.pools import changes, crush_steps, feasible, owners, statistics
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


def plan(wanted: Objects, facts: Facts) -> ObjectPlan:
    """The plan for all CephBlockPools."""
    return of([_wanted(child, facts.cluster) for child in wanted.of(KIND)], facts.cluster)


def name_of(child: Child[BlockPoolSpec]) -> str:
    """The name of the pool in Ceph."""
    return child.spec.name or child.key.name


def _wanted(child: Child[BlockPoolSpec], cluster: Cluster | None) -> WantedPool:
    name = name_of(child)
    own = {".mgr": "mgr", ".nfs": "nfs", ".rgw.root": "rgw"}.get(name, "rbd")
    return WantedPool(
        name=name,
        application=child.spec.application or own,
        spec=child.spec,
        owner=owners.note(KIND, name),
        statistics=statistics.wanted(name, child.spec, cluster),
    )


def of(wanted: list[WantedPool], cluster: Cluster | None) -> ObjectPlan:
    """The plan for the pools in `wanted`, which may also belong to a filesystem or an object store.

    If `cluster` is None, the cluster is new, and all pools must be created.
    """
    if cluster is not None and cluster.pools is None:
        return ObjectPlan(blocked=(UNKNOWN,))
    if cluster is not None and wanted and not any(osd.up and osd.in_ for osd in cluster.osds):
        return ObjectPlan(blocked=(NO_OSDS,))
    pools = {pool.name: pool for pool in (cluster.pools or () if cluster else ())}
    found = [_Judged(one, pools.get(one.name), cluster) for one in wanted]
    due = [one for one in found if one.changes and not one.blocked]
    return ObjectPlan(
        changes=tuple(change for one in due for change in one.changes),
        roles={ROLE: {VARIABLE: [entry(one.wanted) for one in due]}} if due else {},
        blocked=tuple(reason for one in found for reason in one.blocked),
        notices=tuple(reason for one in found for reason in one.notices),
    )


class _Judged:
    """Compares a wanted pool with the pool of the same name in Ceph, if it exists."""

    def __init__(self, wanted: WantedPool, found: Pool | None, cluster: Cluster | None) -> None:
        self.wanted = wanted
        self.changes: tuple[Change, ...] = (
            *changes.of(wanted.name, wanted.application, wanted.spec, found, cluster),
            *(changes.noted(wanted.name, wanted.owner, found) if found else ()),
            *(statistics.changes(wanted.name, wanted.statistics) if found else ()),
        )
        never, late = (
            feasible.judged(wanted.name, wanted.spec, found, cluster) if cluster else ((), ())
        )
        self.blocked: tuple[Reason, ...] = () if found else never
        self.notices: tuple[Reason, ...] = (
            *late,
            *(never if found else ()),
            *changes.left_out(wanted.name, wanted.spec),
            *(changes.kept(wanted.name, wanted.spec, found, cluster) if found and cluster else ()),
        )


def entry(wanted: WantedPool) -> dict[str, Any]:
    """The pool as input for the Ansible module `ceph_pool`.

    Values that are the same as the module's defaults are left out.
    """
    spec, coded = wanted.spec, wanted.spec.erasure_coded
    unit = str(quantities.whole(coded.stripe_unit)) if coded.stripe_unit else ""
    moves = spec.enable_crush_updates and not spec.is_erasure_coded
    rule = changes.rule_name(wanted.name, spec) if moves else ""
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
