"""Validates combinations of fields in a CephObjectStore.

Rook refuses such manifests too.

Each check yields `Finding(path of the field, message, remedy, offending value)`. `ERROR_RULES` make
the manifest invalid, and `WARNINGS` do not. The second argument of a `Rule` lists the fields that
its check reads, with `**` for all nested fields. The check is skipped if one of them is invalid.
`WithPools` is the spec of a CephObjectStore or a CephObjectZone.
"""

import re
from collections.abc import Iterator, Mapping
from typing import Any

from orchestrator.kinds.object_stores import shared_pools
from orchestrator.kinds.object_stores.rgw import vault
from orchestrator.kinds.object_stores.spec import ObjectStoreSpec
from orchestrator.kinds.object_stores.zone_pools import WithPools, pools_in_spec
from orchestrator.kinds.pools import rules as pools
from orchestrator.kinds.pools.spec import PoolSpec
from orchestrator.model.daemons.daemon_types import DaemonType
from orchestrator.model.formats.raw import text_at, value_at
from orchestrator.model.manifest.checks import resource_rules
from orchestrator.model.manifest.checks.rule import Rule
from orchestrator.model.manifest.mistakes.problems import Finding, Path
from orchestrator.model.spec import CephClusterSpec
from orchestrator.shared import conf_syntax, redact

_HIGHEST_PORT = 65535
_PART_OF_PATH = re.compile(r"(?!\.\.?$)[\w.@+-]+", re.ASCII)


def _pools_with_paths(spec: WithPools) -> Iterator[tuple[Path, PoolSpec]]:
    return (((name,), pool) for name, pool in pools_in_spec(spec))


def _check_pools(spec: WithPools) -> Iterator[Finding]:
    return pools.check_nested(_pools_with_paths(spec), pools.POOL_ERROR_RULES)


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
    for index, placement in enumerate(placements):
        path = ("sharedPools", "poolPlacements", index)
        earlier = placements[:index]
        if any(other.name == placement.name for other in earlier):
            yield Finding((*path, "name"), "names a second placement", "keep one", placement.name)
        if placement.default and any(other.default for other in earlier):
            yield Finding((*path, "default"), "is true for a second placement", "keep one default")
        if placement.name == shared_pools.DEFAULT and not placement.default:
            yield Finding(
                (*path, "name"), "is only for the default", "add default: true", placement.name
            )
        names = [shared_pools.STANDARD]  # every placement has this storage class already
        for number, storage in enumerate(placement.storage_classes):
            if storage.name in names:
                where = (*path, "storageClasses", number, "name")
                yield Finding(where, "is taken", "use another name", storage.name)
            names.append(storage.name)


def _warn_unused_pools(spec: WithPools) -> Iterator[Finding]:
    if not shared_pools.metadata_pool(spec.shared_pools):
        return
    for name, _ in pools_in_spec(spec):
        yield Finding((name,), "makes no pool, because sharedPools are used", "remove it")


def _check_ports(spec: ObjectStoreSpec) -> Iterator[Finding]:
    gateway = spec.gateway
    if not 0 <= gateway.port <= _HIGHEST_PORT:
        path = ("gateway", "port")
        yield Finding(path, f"must be from 0 to {_HIGHEST_PORT}", "use port: 80", gateway.port)
    elif not gateway.port and not gateway.secure_port and not gateway.external_rgw_endpoints:
        yield Finding(("gateway", "port"), "is required without securePort", "add port: 80")
    elif gateway.ssl_certificate_ref and gateway.port == gateway.secure_port != 0:
        yield Finding(("gateway", "securePort"), "is also the port", "use another", gateway.port)


def _check_vault(spec: ObjectStoreSpec) -> Iterator[Finding]:
    for vault_settings in vault.configured_vaults(spec):
        yield from vault_settings.mistakes()


def _warn_vault(spec: ObjectStoreSpec) -> Iterator[Finding]:
    for vault_settings in vault.configured_vaults(spec):
        yield from vault_settings.warnings()


def _check_tls(spec: ObjectStoreSpec) -> Iterator[Finding]:
    security = spec.security.model_dump(by_alias=True) if spec.security else {}
    for field in ("ciphers", "cipherSuites", "tlsGroups"):
        for index, name in enumerate(security.get(field, ())):
            if not re.fullmatch(r"[\w!+@=:.?*/-]+", name, re.ASCII):
                remedy = "write each name of OpenSSL as an item of its own"
                yield Finding(("security", field, index), "is not one name", remedy, name)


def _check_keystone(spec: ObjectStoreSpec) -> Iterator[Finding]:
    keystone = spec.auth.keystone
    path = ("auth", "keystone")
    if keystone is None:
        return
    if not keystone.url.startswith(("http://", "https://")):
        remedy = "write it like https://keystone.example.com:5000"
        yield Finding((*path, "url"), "is no URL", remedy, keystone.url)
    tenants = keystone.implicit_tenants
    if tenants.lower() not in {"", "true", "false", "s3", "swift"}:
        remedy = 'write s3, swift, "true" or "false"'
        yield Finding((*path, "implicitTenants"), "is not known", remedy, tenants)
    if not keystone.service_user_secret_name:
        yield Finding((*path, "serviceUserSecretName"), "must not be empty", "name a Secret")


def _option_texts(spec: ObjectStoreSpec) -> Iterator[tuple[Path, str]]:
    """Yield each free-form value that becomes a Ceph option, or an item in a list option."""
    for field, options in _option_maps(spec).items():
        yield from ((("gateway", field, name), value) for name, value in options.items())
    if keystone := spec.auth.keystone:
        yield ("auth", "keystone", "url"), keystone.url
    if swift := spec.protocols.swift:
        yield ("protocols", "swift", "urlPrefix"), swift.url_prefix or ""
    yield from _list_items(spec)


def _option_maps(spec: ObjectStoreSpec) -> dict[str, Mapping[str, str]]:
    return {"rgwConfig": spec.gateway.rgw_config, "rgwCommandFlags": spec.gateway.rgw_command_flags}


def _list_items(spec: ObjectStoreSpec) -> Iterator[tuple[Path, str]]:
    if keystone := spec.auth.keystone:
        for index, role in enumerate(keystone.accepted_roles):
            yield ("auth", "keystone", "acceptedRoles", index), role
    if hosting := spec.hosting:
        for index, name in enumerate(hosting.dns_names):
            yield ("hosting", "dnsNames", index), name
        if endpoint := hosting.advertise_endpoint:
            yield ("hosting", "advertiseEndpoint", "dnsName"), endpoint.dns_name


def _check_option_syntax(spec: ObjectStoreSpec) -> Iterator[Finding]:
    for field, options in _option_maps(spec).items():
        for name in filter(conf_syntax.name_problem, options):
            problem = f"is no name of an option: it {conf_syntax.name_problem(name)}"
            yield Finding(("gateway", field, name), problem, "write a name like rgw_dns_name")
    for path, value in _option_texts(spec):
        if problem := conf_syntax.value_problem(value.rstrip("\n")):
            shown = () if redact.is_secret(str(path[-1])) else (value,)
            yield Finding(path, f"{problem}, which Ceph would lose", "remove that", *shown)
    for path, item in _list_items(spec):
        if "," in item:
            yield Finding(path, "has a comma, where Ceph would split it", "write one name", item)


def _check_secret_options(spec: ObjectStoreSpec) -> Iterator[Finding]:
    for option, source in spec.gateway.rgw_config_from_secret.items():
        if not source.name:
            path = ("gateway", "rgwConfigFromSecret", option, "name")
            yield Finding(path, "is required", "name a Secret")


def _is_plain_path(path: str) -> bool:
    return all(map(_PART_OF_PATH.fullmatch, path.strip("/").split("/")))


def _check_mounts(spec: ObjectStoreSpec) -> Iterator[Finding]:
    used_folders = set()
    for index, mount in enumerate(spec.gateway.additional_volume_mounts):
        path = ("gateway", "additionalVolumeMounts", index)
        folder = mount.sub_path.strip("/")
        if not _is_plain_path(folder) or folder in used_folders:
            problem = "must be a folder of its own below /var/rgw"
            yield Finding((*path, "subPath"), problem, "write a name like ldap", mount.sub_path)
        used_folders.add(folder)
        items = value_at(mount.volume_source, "secret", "items") or []
        if not isinstance(items, list | tuple) or not all(
            text_at(item, "key") and _is_plain_path(text_at(item, "path")) for item in items
        ):
            where = (*path, "volumeSource", "secret", "items")
            yield Finding(where, "is no list of files", "write [{key: password, path: password}]")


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
    """Check the pools against the spec of the CephCluster."""
    return pools.check_nested_against_cluster(_pools_with_paths(spec), cluster)


def _pool_warnings(spec: WithPools) -> Iterator[Finding]:
    return pools.check_nested(_pools_with_paths(spec), pools.WARNINGS)


def _warn_dashboard_enabled(spec: ObjectStoreSpec) -> Iterator[Finding]:
    """Warn that `dashboardEnabled` has no effect, even if the manifest sets the default value."""
    if "dashboard_enabled" in spec.gateway.model_fields_set:
        message = "has no effect: this release creates no RGW user for the dashboard"
        yield Finding(("gateway", "dashboardEnabled"), message, "remove it")


def _warn_pools_in_zone(spec: ObjectStoreSpec) -> Iterator[Finding]:
    if not spec.zone.name:
        return
    fields = [name for name, _ in pools_in_spec(spec)]
    if spec.preserve_pools_on_delete:
        fields.append("preservePoolsOnDelete")
    if shared_pools.pool_names(spec.shared_pools):
        fields.append("sharedPools")
    for name in fields:
        message = "has no effect: the pools of a store with spec.zone belong to that zone"
        yield Finding((name,), message, "move it to the CephObjectZone")


POOL_ERROR_RULES: tuple[Rule[Any], ...] = (
    Rule(_check_pools, ("metadataPool.**", "dataPool.**")),
    Rule(_check_metadata_pool, ("metadataPool.**",)),
    Rule(_check_shared_names, ("sharedPools.**",)),
    Rule(_check_placements, ("sharedPools.**",)),
)
POOL_WARNINGS: tuple[Rule[Any], ...] = (Rule(_pool_warnings), Rule(_warn_unused_pools))
ERROR_RULES: tuple[Rule[ObjectStoreSpec], ...] = (
    *POOL_ERROR_RULES,
    Rule(_check_ports, ("gateway.**",)),
    Rule(_check_vault, ("security.**",)),
    Rule(_check_tls, ("security.**",)),
    Rule(_check_keystone, ("auth.**",)),
    Rule(_check_option_syntax, ("gateway.**", "auth.**", "protocols.**", "hosting.**")),
    Rule(_check_secret_options, ("gateway.**",)),
    Rule(_check_mounts, ("gateway.**",)),
    Rule(_check_instances, ("gateway.**",)),
    Rule(_check_resources, ("gateway.resources.**",)),
    Rule(_check_default_realm, ("defaultRealm", "zone.**")),
)
WARNINGS: tuple[Rule[ObjectStoreSpec], ...] = (
    *POOL_WARNINGS,
    Rule(_warn_vault),
    Rule(_warn_dashboard_enabled),
    Rule(_warn_pools_in_zone),
)
