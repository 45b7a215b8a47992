"""Describes the pools, filesystems, object stores and clients of a running cluster."""

import re
from collections.abc import Collection, Iterator

from orchestrator.adoption import addons
from orchestrator.adoption.documents import Document, Fields, without_empty
from orchestrator.kinds.clients import rules as client_rules
from orchestrator.kinds.filesystems import mds
from orchestrator.kinds.object_stores import zone_pools
from orchestrator.kinds.object_stores.rgw import foreign_gateways, gateways
from orchestrator.kinds.pools import owners, statistics
from orchestrator.kinds.pools.spec import PoolSpec
from orchestrator.model import certificates
from orchestrator.model.facts import Cluster, CrushRule, Daemon, DaemonType, Facts, Host, Pool
from orchestrator.planning.handover import file_options
from orchestrator.shared.stored import DIGEST_PREFIX

_CEPHADM_USER_PREFIXES = (
    "agent.",
    "ceph-exporter.",
    "cephfs-mirror.",
    "iscsi.",
    "nfs.",
    "nvmeof.",
    "smb.",
)
PARAMETERS = ("compression_mode", "compression_algorithm", "target_size_ratio")
"""The pool parameters that are copied into the manifest of an adopted pool.

Other parameters, such as pg_num, are not copied, because the autoscaler may change
them.
"""


def describe_resources(facts: Facts, cluster: Cluster) -> list[Document]:
    return [
        *_block_pools(cluster),
        *_filesystems(facts, cluster),
        *_object_stores(facts, cluster),
        *_clients(cluster),
    ]


def _block_pools(cluster: Cluster) -> Iterator[Document]:
    for pool in cluster.pools or ():
        other_uses = {"cephfs", "rgw", "mgr", "mgr_devicehealth"} & {*pool.applications}
        if not other_uses and not pool.name.startswith("."):
            is_rbd = "rbd" in pool.applications
            application = "" if is_rbd else next(iter(pool.applications), "")
            # `state_to_set` returns the change that a spec needs: True, False, or None for none.
            # A default spec has RBD statistics off, so False means that they are on now.
            has_statistics = statistics.state_to_set(pool.name, PoolSpec(), cluster) is False
            block_fields = without_empty(application=application, enableRBDStats=has_statistics)
            spec = _pool(pool, cluster) | block_fields
            yield Document(kind="CephBlockPool", name=pool.name, spec=spec)


def _pool(pool: Pool, cluster: Cluster) -> Fields:
    rule = next(
        (rule for rule in cluster.crush_rules if rule.name == pool.rule), CrushRule(name="")
    )
    chunks = {"dataChunks": pool.data_chunks, "codingChunks": pool.size - pool.data_chunks}
    return without_empty(
        failureDomain=rule.failure_domain,
        crushRoot="" if rule.root == "default" else rule.root,
        deviceClass=rule.device_class,
        replicated={} if pool.erasure_coded else {"size": pool.size},
        erasureCoded=chunks if pool.erasure_coded else {},
        quotas=without_empty(
            maxSize=str(pool.max_bytes) if pool.max_bytes else "", maxObjects=pool.max_objects
        ),
        parameters=without_empty(**{name: pool.parameters.get(name) for name in PARAMETERS}),
    )


def _filesystems(facts: Facts, cluster: Cluster) -> Iterator[Document]:
    pools = {pool.name: {"name": pool.name, **_pool(pool, cluster)} for pool in cluster.pools or ()}
    for filesystem in cluster.filesystems or ():
        daemons = tuple(_mds_names_to_adopt(filesystem.name, facts, cluster))
        spec = {
            "preservePoolNames": True,
            "preserveFilesystemOnDelete": _must_preserve_pools([filesystem.metadata_pool], cluster),
            "metadataPool": pools.get(filesystem.metadata_pool),
            "dataPools": [pools.get(name) for name in filesystem.data_pools],
            "metadataServer": {
                "activeCount": filesystem.max_mds,
                "activeStandby": filesystem.standby_replay,
            },
        }
        yield Document(kind="CephFilesystem", name=filesystem.name, spec=spec, daemons=daemons)


def _mds_names_to_adopt(filesystem_name: str, facts: Facts, cluster: Cluster) -> Iterator[str]:
    """Yield the running MDS daemons of a filesystem, except those that we deployed."""
    for host, daemon in facts.daemons(DaemonType.MDS):
        if not daemon.running or _filesystem_of(host, daemon, cluster) != filesystem_name:
            continue
        # Our daemons have a config hash, and an id that is derived from the filesystem's name.
        if not (daemon.config_hash and mds.belongs_to_filesystem(filesystem_name, daemon.id)):
            yield daemon.name


def _must_preserve_pools(names: Collection[str], cluster: Cluster) -> bool:
    """Return whether these pools must be preserved when their resource is deleted.

    Pools that we did not create are always preserved. For our own pools, the owner marker on the
    pool has the answer.
    """
    our_pools = tuple(pool for pool in cluster.pools or () if pool.name in names and pool.owner)
    return not our_pools or owners.must_preserve(our_pools)


def _filesystem_of(host: Host, daemon: Daemon, cluster: Cluster) -> str:
    """Return the name of the filesystem to which an MDS belongs.

    A standby without `mds_join_fs` can serve any filesystem. It is assigned to the first
    filesystem.
    """
    filesystems = cluster.filesystems or ()
    served = next(
        (filesystem.name for filesystem in filesystems if daemon.id in filesystem.active), ""
    )
    return served or _option(host, daemon, cluster, "mds_join_fs") or filesystems[0].name


def _object_stores(facts: Facts, cluster: Cluster) -> Iterator[Document]:
    """Yield a CephObjectStore for each RGW zone that has running gateways.

    Each CephObjectStore gets the name of its zone.
    """
    zones: dict[str, list[foreign_gateways.ForeignGateway]] = {}
    for host, daemon in facts.daemons(DaemonType.RGW):
        gateway = foreign_gateways.read_gateway(host, daemon, cluster)
        if gateway.zone and gateway.daemon.running:
            zones.setdefault(gateway.zone, []).append(gateway)
    for zone, zone_gateways in zones.items():
        yield _object_store(zone, zone_gateways, facts, cluster)


def _object_store(
    zone: str, zone_gateways: list[foreign_gateways.ForeignGateway], facts: Facts, cluster: Cluster
) -> Document:
    """Describe one RGW zone. A foreign gateway is one that we did not create."""
    pools = {pool.name: pool for pool in cluster.pools or ()}
    *metadata_names, data_name = zone_pools.pool_names(zone)
    metadata = [_pool(pools[name], cluster) for name in metadata_names if name in pools]
    has_uniform_metadata = bool(metadata) and all(pool == metadata[0] for pool in metadata)
    foreign = [
        gateway
        for gateway in zone_gateways
        if not foreign_gateways.was_created_by_us(gateway.daemon)
    ]
    daemons = tuple(gateway.daemon.name for gateway in foreign)
    # `hashed_settings` has the settings with which we deployed a gateway. Foreign gateways lack
    # it. Its key `OF_GATEWAY` names the Secret with the TLS certificate.
    deployed_with = {} if foreign else zone_gateways[0].daemon.hashed_settings
    our_daemons = (daemon.name for _, daemon in gateways.existing_gateways(zone, facts))
    options = _common_options(foreign) if foreign else _options_without_realm(zone_gateways)
    spec = without_empty(
        preservePoolsOnDelete=_must_preserve_pools(metadata_names, cluster),
        metadataPool=metadata[0] if has_uniform_metadata else {},
        dataPool=_pool(pools[data_name], cluster) if data_name in pools else {},
        gateway=without_empty(
            port=(foreign or zone_gateways)[0].ports[0],
            securePort=int(deployed_with.get("securePort", 0)),
            sslCertificateRef=deployed_with.get(certificates.OF_GATEWAY),
            instances=len({*daemons, *our_daemons}),
            rgwConfig=options,
        ),
    )
    return Document(
        kind="CephObjectStore",
        name=zone,
        spec=spec,
        daemons=daemons,
        annotations=addons.store_annotations(zone, facts),  # for the store's virtual IP address
    )


def _options_without_realm(zone_gateways: list[foreign_gateways.ForeignGateway]) -> dict[str, str]:
    """Return the common options of gateways that we created, except the realm options.

    These gateways derive their realm and zone group from the name of the object store.
    """
    common_options = _common_options(zone_gateways).items()
    return {
        name: value for name, value in common_options if name not in foreign_gateways.REALM_OPTIONS
    }


def _common_options(zone_gateways: list[foreign_gateways.ForeignGateway]) -> dict[str, str]:
    """Return the Ceph options that have the same value on all given RGW gateways.

    New gateways will need these options too. Only gateway-specific options count.

    An option is left out if its value is secret or empty.
    """
    return {
        name: value
        for name, value in zone_gateways[0].own_options.items()
        if value and DIGEST_PREFIX not in value  # the facts have only a digest of a secret value
        if all(gateway.options.get(name) == value for gateway in zone_gateways)
    }


def _option(host: Host, daemon: Daemon, cluster: Cluster, name: str) -> str:
    """Return an option's value in the running daemon, or else in ceph.conf or the mons."""
    if running := host.running_options.get(daemon.name, {}).get(name):
        return running.value
    database_values = {entry.who: entry.value for entry in cluster.config if entry.name == name}
    return (
        file_options.value_for(daemon, file_options.values_by_section(host, name), database_values)
        or ""
    )


def _clients(cluster: Cluster) -> Iterator[Document]:
    for user in cluster.auth:
        kind, _, name = user.entity.partition(".")
        internal = name.startswith(
            ("bootstrap-", "osd-lockbox.", "crash.", "rbd-mirror.", *_CEPHADM_USER_PREFIXES)
        )
        if kind == "client" and not internal and not client_rules.name_error(name):
            resource_name = re.sub(r"[^a-z0-9]+", "-", name.lower()).strip("-")
            name_field = {} if name in {resource_name, ""} else {"name": name}
            spec = {**name_field, "caps": dict(user.caps)}
            yield Document(kind="CephClient", name=resource_name, spec=spec)
