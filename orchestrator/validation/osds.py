"""Runs the planner's CRUSH checks for `orchestrator validate`, where the disks are unknown."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from orchestrator.kinds import first_pools
from orchestrator.kinds.pools import crush_roots, feasible
from orchestrator.kinds.pools.planning import WantedPool
from orchestrator.model.facts import Facts, Host, Osd
from orchestrator.model.names import ObjectKey, OsdId
from orchestrator.model.objects import Objects
from orchestrator.model.plan import ObjectPlan
from orchestrator.planning.disks.disk_inventory import DiskInventory
from orchestrator.planning.hosts import host_names
from orchestrator.planning.osds import osd_reasons


def check(objects: Objects, facts: Facts) -> Iterator[ObjectPlan]:
    """Yield the blockers and notices that a plan would have if the selected hosts had disks.

    A host is selected if `spec.storage` has a disk selector for it.
    """
    disk_inventory = DiskInventory(
        spec=host_names.resolve_in_spec(objects.cluster.spec, facts), facts=facts, fsid=None
    )
    # Hosts that are selected for OSDs, but whose CRUSH bucket name another host has too.
    bucket_clashes = tuple(
        osd_reasons.bucket_taken(host, clash)
        for host, clash in disk_inventory.buckets.hosts_sharing_a_bucket.items()
        if host in disk_inventory.assignment.selectors
    )
    yield ObjectPlan(blocked=bucket_clashes)
    if not objects.cluster.spec.mon.stretch_cluster:
        yield _failure_domains(objects, facts, disk_inventory)


def _failure_domains(objects: Objects, facts: Facts, disk_inventory: DiskInventory) -> ObjectPlan:
    """Check the pools, assuming that each host selected for OSDs has enough disks of every class.

    An existing cluster may also have OSDs on other hosts, and in racks that no label names. So a
    pool is certainly impossible only if even all hosts of the inventory are too few. Other blockers
    are marked as `dangling`, which turns them into warnings.
    """
    # `first_pools.pools_in_manifests` yields each pool of the manifest with the key of its
    # resource.
    pools = [
        (key, _without_device_class(pool)) for key, pool in first_pools.pools_in_manifests(objects)
    ]
    pools = [(key, pool) for key, pool in pools if not _spreads_over_osds(pool)]
    all_hosts = list(facts.hosts.values())
    selected = [host for host in all_hosts if disk_inventory.selector(host)] or all_hosts
    planned = _check_with_one_osd_per_host(pools, objects, facts, selected)
    # Find the pools that are certainly impossible. Check only those with the failure domain `host`,
    # and assume an OSD on every host, all below the cluster's CRUSH root.
    root = {"crush_root": crush_roots.root_for_cluster(objects)}
    pools_with_host_domain = [
        (key, replace(pool, spec=pool.spec.model_copy(update=root)))
        for key, pool in pools
        if pool.spec.failure_domain == feasible.HOST
    ]
    best_case = _check_with_one_osd_per_host(pools_with_host_domain, objects, facts, all_hosts)
    impossible_pools = {why.object for why in best_case.blocked}
    blocked = (replace(why, dangling=why.object not in impossible_pools) for why in planned.blocked)
    return replace(planned, blocked=tuple(blocked))


def _without_device_class(pool: WantedPool) -> WantedPool:
    replicated = pool.spec.replicated.model_copy(update={"hybrid_storage": None})
    spec = pool.spec.model_copy(update={"device_class": "", "replicated": replicated})
    return replace(pool, spec=spec)


def _spreads_over_osds(pool: WantedPool) -> bool:
    """Return whether the pool's failure domain is the OSD. The number of OSDs is unknown here."""
    if pool.spec.failure_domain == feasible.OSD:
        return True
    replicated = pool.spec.replicated
    has_several_per_domain = (replicated.replicas_per_failure_domain or 1) > 1
    return has_several_per_domain and replicated.sub_failure_domain == feasible.OSD


def _check_with_one_osd_per_host(
    pools: Sequence[tuple[ObjectKey, WantedPool]], objects: Objects, facts: Facts, hosts: list[Host]
) -> ObjectPlan:
    osds = [
        Osd(id=OsdId(number), uuid="", up=True, in_=True, host=host.name)
        for number, host in enumerate(hosts)
    ]
    return first_pools.check(pools, first_pools.crush_map(objects, facts, osds))
