"""Finds mistakes in the manifests of realms and zones."""

import re
from collections.abc import Iterator

from orchestrator.kinds.object_stores import rules as stores
from orchestrator.kinds.object_stores import shared_pools, zone_pools
from orchestrator.kinds.zones.spec import RealmSpec, ZoneGroupSpec, ZoneSpec
from orchestrator.model.manifest.checks.rule import Rule
from orchestrator.model.manifest.mistakes.problems import Finding

_URL = re.compile(r"https?://(?:[\w.-]+|\[[\da-fA-F:.]+\])(?::(\d{1,5}))?/?", re.ASCII)
_HIGHEST_PORT = 65535


def _check_url(path: tuple[str | int, ...], url: str) -> Iterator[Finding]:
    found = _URL.fullmatch(url)
    if not found or int(found[1] or 0) > _HIGHEST_PORT:
        shown = re.sub(r"(?s)^([^/]*//).*@", r"\1…@", url)  # it may have a password
        remedy = "write only scheme, host and port, such as http://192.0.2.1:80"
        yield Finding(path, "must be the URL of a gateway", remedy, shown)


def _check_pull(spec: RealmSpec) -> Iterator[Finding]:
    if spec.pull.endpoint:
        yield from _check_url(("pull", "endpoint"), spec.pull.endpoint)


def _check_endpoints(spec: ZoneSpec) -> Iterator[Finding]:
    for index, url in enumerate(spec.custom_endpoints):
        yield from _check_url(("customEndpoints", index), url)


def _check_shared_names(spec: ZoneSpec) -> Iterator[Finding]:
    shared = spec.shared_pools
    if bool(shared.metadata_pool_name) != bool(shared.data_pool_name):
        field = "dataPoolName" if shared.metadata_pool_name else "metadataPoolName"
        yield Finding(("sharedPools", field), "is required beside the other name", "add it")


def _check_placements(spec: ZoneSpec) -> Iterator[Finding]:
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


def _warn_unused_pools(spec: ZoneSpec) -> Iterator[Finding]:
    shares = shared_pools.metadata_pool(spec.shared_pools)
    for name, _ in zone_pools.pools_in_spec(spec) if shares else ():
        yield Finding((name,), "makes no pool, because the zone uses sharedPools", "remove it")


def _check_realm(spec: ZoneGroupSpec) -> Iterator[Finding]:
    if not spec.realm:
        yield Finding(("realm",), "must not be empty", "write the name of a CephObjectRealm")


def _check_group(spec: ZoneSpec) -> Iterator[Finding]:
    if not spec.zone_group:
        yield Finding(
            ("zoneGroup",), "must not be empty", "write the name of a CephObjectZoneGroup"
        )


GROUP_REFUSALS: tuple[Rule[ZoneGroupSpec], ...] = (Rule(_check_realm, ("realm",)),)
ZONE_WARNINGS: tuple[Rule[ZoneSpec], ...] = (*stores.POOL_WARNINGS, Rule(_warn_unused_pools))
REALM_REFUSALS: tuple[Rule[RealmSpec], ...] = (Rule(_check_pull, ("pull.**",)),)
ZONE_REFUSALS: tuple[Rule[ZoneSpec], ...] = (
    *stores.POOL_REFUSALS,
    Rule(_check_group, ("zoneGroup",)),
    Rule(_check_shared_names, ("sharedPools.**",)),
    Rule(_check_placements, ("sharedPools.**",)),
    Rule(_check_endpoints, ("customEndpoints.**",)),
)
