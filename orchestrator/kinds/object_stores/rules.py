"""Finds fields of an object store that are valid alone, but not together.

Rook refuses such manifests too.
"""

from collections.abc import Iterator
from typing import Any

from orchestrator.kinds.object_stores import shared_pools
from orchestrator.kinds.object_stores.spec import ObjectStoreSpec
from orchestrator.kinds.object_stores.zone_pools import WithPools, pools_in_spec
from orchestrator.kinds.pools import rules as pools
from orchestrator.kinds.pools.spec import PoolSpec
from orchestrator.model.daemons.daemon_types import DaemonType
from orchestrator.model.manifest.checks import resource_rules
from orchestrator.model.manifest.checks.rule import Rule
from orchestrator.model.manifest.mistakes.problems import Finding, Path
from orchestrator.model.spec import CephClusterSpec

_HIGHEST_PORT = 65535


def _pools_with_paths(spec: WithPools) -> Iterator[tuple[Path, PoolSpec]]:
    return (((name,), pool) for name, pool in pools_in_spec(spec))


def _check_pools(spec: WithPools) -> Iterator[Finding]:
    return pools.check_nested(_pools_with_paths(spec), pools.POOL_REFUSALS)


def _check_metadata_pool(spec: WithPools) -> Iterator[Finding]:
    """Refuse erasure coding for metadata.

    Metadata includes indexes, which Ceph cannot store in erasure coded pools.
    """
    if spec.metadata_pool.is_erasure_coded:
        path = ("metadataPool", "erasureCoded")
        yield Finding(path, "is not possible for metadata", "use replicated here")


def _check_shared_names(spec: WithPools) -> Iterator[Finding]:
    shared = spec.shared_pools
    if bool(shared.metadata_pool_name) != bool(shared.data_pool_name):
        field = "dataPoolName" if shared.metadata_pool_name else "metadataPoolName"
        yield Finding(("sharedPools", field), "is required beside the other name", "add it")


def _check_placements(spec: WithPools) -> Iterator[Finding]:
    placements = spec.shared_pools.pool_placements
    for index, one in enumerate(placements):
        path, earlier = ("sharedPools", "poolPlacements", index), placements[:index]
        if any(other.name == one.name for other in earlier):
            yield Finding((*path, "name"), "names a second placement", "keep one", one.name)
        if one.default and any(other.default for other in earlier):
            yield Finding((*path, "default"), "is true for a second placement", "keep one default")
        if one.name == shared_pools.DEFAULT and not one.default:
            yield Finding((*path, "name"), "is only for the default", "add default: true", one.name)
        names = [shared_pools.STANDARD]
        for number, storage in enumerate(one.storage_classes):
            if storage.name in names:
                where = (*path, "storageClasses", number, "name")
                yield Finding(where, "is taken", "use another name", storage.name)
            names.append(storage.name)


def _warn_unused_pools(spec: WithPools) -> Iterator[Finding]:
    shares = shared_pools.metadata_pool(spec.shared_pools)
    for name, _ in pools_in_spec(spec) if shares else ():
        yield Finding((name,), "makes no pool, because sharedPools are used", "remove it")


def _check_ports(spec: ObjectStoreSpec) -> Iterator[Finding]:
    gateway = spec.gateway
    if not 0 <= gateway.port <= _HIGHEST_PORT:
        path = ("gateway", "port")
        yield Finding(path, f"must be from 0 to {_HIGHEST_PORT}", "use port: 80", gateway.port)
    elif not gateway.port and not gateway.secure_port and not gateway.external_rgw_endpoints:
        yield Finding(("gateway", "port"), "is required without securePort", "add port: 80")


def _check_instances(spec: ObjectStoreSpec) -> Iterator[Finding]:
    wanted = spec.gateway.instances
    if wanted < 0:
        path = ("gateway", "instances")
        yield Finding(path, "must not be negative", "use 1 or more", wanted)


def _check_default_realm(spec: ObjectStoreSpec) -> Iterator[Finding]:
    if spec.default_realm and spec.zone.name:
        yield Finding(("defaultRealm",), "cannot stand beside zone", "keep one of them")


def _check_resources(spec: ObjectStoreSpec) -> Iterator[Finding]:
    path = ("gateway", "resources")
    return resource_rules.check_daemon_resources(path, DaemonType.RGW, spec.gateway.resources)


def check_against_cluster(spec: WithPools, cluster: CephClusterSpec) -> Iterator[Finding]:
    return pools.check_nested_against_cluster(_pools_with_paths(spec), cluster)


def _pool_warnings(spec: WithPools) -> Iterator[Finding]:
    return pools.check_nested(_pools_with_paths(spec), pools.WARNINGS)


def _warn_dashboard_enabled(spec: ObjectStoreSpec) -> Iterator[Finding]:
    """Warn that `dashboardEnabled` has no effect, even if the manifest sets the default value."""
    if "dashboard_enabled" in spec.gateway.model_fields_set:
        message = "has no effect: this release creates no RGW user for the dashboard"
        yield Finding(("gateway", "dashboardEnabled"), message, "remove it")


def _warn_pools_in_zone(spec: ObjectStoreSpec) -> Iterator[Finding]:
    fields = [name for name, _ in pools_in_spec(spec)]
    fields += ["preservePoolsOnDelete"] if spec.preserve_pools_on_delete else []
    fields += ["sharedPools"] if shared_pools.pool_names(spec.shared_pools) else []
    for name in fields if spec.zone.name else ():
        message = "has no effect: the pools of a store with spec.zone belong to that zone"
        yield Finding((name,), message, "move it to the CephObjectZone")


POOL_REFUSALS: tuple[Rule[Any], ...] = (
    Rule(_check_pools, ("metadataPool.**", "dataPool.**")),
    Rule(_check_metadata_pool, ("metadataPool.**",)),
    Rule(_check_shared_names, ("sharedPools.**",)),
    Rule(_check_placements, ("sharedPools.**",)),
)
POOL_WARNINGS: tuple[Rule[Any], ...] = (Rule(_pool_warnings), Rule(_warn_unused_pools))
REFUSALS: tuple[Rule[ObjectStoreSpec], ...] = (
    *POOL_REFUSALS,
    Rule(_check_ports, ("gateway.**",)),
    Rule(_check_instances, ("gateway.**",)),
    Rule(_check_resources, ("gateway.resources.**",)),
    Rule(_check_default_realm, ("defaultRealm", "zone.**")),
)
WARNINGS: tuple[Rule[ObjectStoreSpec], ...] = (
    *POOL_WARNINGS,
    Rule(_warn_dashboard_enabled),
    Rule(_warn_pools_in_zone),
)
