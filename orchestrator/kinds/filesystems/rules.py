"""Validates combinations of fields in a CephFilesystem.

Rook refuses such manifests too.
"""

from collections import Counter
from collections.abc import Iterator

from orchestrator.kinds.filesystems import snapshots
from orchestrator.kinds.filesystems.spec import FilesystemMirroring, FilesystemSpec, NamedPool
from orchestrator.kinds.pools import rules as pools
from orchestrator.kinds.pools.spec import StatusCheck
from orchestrator.model.daemons.daemon_types import DaemonType
from orchestrator.model.manifest.checks import resource_rules
from orchestrator.model.manifest.checks.rule import Rule
from orchestrator.model.manifest.mistakes.problems import Finding, Path
from orchestrator.model.spec import CephClusterSpec


def _pools_with_paths(spec: FilesystemSpec) -> Iterator[tuple[Path, NamedPool]]:
    """Yield the field path and the spec of each pool in the manifest.

    Yield nothing if `data_pools` is empty. In that case the filesystem must exist already.
    """
    if spec.data_pools:
        yield ("metadataPool",), spec.metadata_pool
        for index, pool in enumerate(spec.data_pools):
            yield ("dataPools", index), pool


def _check_pools(spec: FilesystemSpec) -> Iterator[Finding]:
    return pools.check_nested(_pools_with_paths(spec), pools.POOL_ERROR_RULES)


def _check_replicated_pools(spec: FilesystemSpec) -> Iterator[Finding]:
    """Refuse erasure coding for the metadata pool and for the first data pool.

    Ceph stores metadata, and the inode of each file, only in replicated pools.
    """
    for path, pool in tuple(_pools_with_paths(spec))[:2]:
        if pool.is_erasure_coded:
            remedy = "use replicated here; further dataPools may be erasure coded"
            yield Finding((*path, "erasureCoded"), "is not possible for this pool", remedy)


def _check_pool_names(spec: FilesystemSpec) -> Iterator[Finding]:
    counts = Counter(pool.name for _, pool in _pools_with_paths(spec) if pool.name)
    for path, pool in _pools_with_paths(spec):
        if counts[pool.name] > 1:
            message = "is the name of several pools"
            yield Finding((*path, "name"), message, "give each pool its own name", pool.name)
        if spec.preserve_pool_names and not pool.name:
            message = "is required, as preservePoolNames is true"
            yield Finding((*path, "name"), message, "add the pool's name")


def _check_resources(spec: FilesystemSpec) -> Iterator[Finding]:
    path = ("metadataServer", "resources")
    return resource_rules.check_daemon_resources(
        path, DaemonType.MDS, spec.metadata_server.resources
    )


def check_against_cluster(spec: FilesystemSpec, cluster: CephClusterSpec) -> Iterator[Finding]:
    return pools.check_nested_against_cluster(_pools_with_paths(spec), cluster)


def _warn_unnamed_pools(spec: FilesystemSpec) -> Iterator[Finding]:
    """Warn about unnamed data pools, if there are several data pools.

    An unnamed pool is named after its list index, such as `data1`. Its name therefore changes if
    the user removes an earlier entry.
    """
    if len(spec.data_pools) <= 1:
        return
    for index, pool in enumerate(spec.data_pools):
        if not pool.name:
            message = "is missing: the pool is named by its place in the list"
            remedy = "add a name before you remove or move a pool"
            yield Finding(("dataPools", index, "name"), message, remedy)


def _pool_warnings(spec: FilesystemSpec) -> Iterator[Finding]:
    if not spec.data_pools and spec.metadata_pool.model_fields_set:
        yield Finding(("metadataPool",), "has no effect without dataPools", "add dataPools")
    yield from pools.check_nested(_pools_with_paths(spec), pools.WARNINGS)


def _check_schedules(spec: FilesystemSpec) -> Iterator[Finding]:
    return pools.check_schedules(spec.mirroring.snapshot_schedules if spec.mirroring else ())


def _warn_mirroring(spec: FilesystemSpec) -> Iterator[Finding]:
    section = spec.mirroring or FilesystemMirroring()
    peer_secret_names = section.peers.secret_names if section.peers else ()
    if not section.enabled and (peer_secret_names or section.snapshot_schedules):
        yield Finding(("mirroring",), "has no effect, as it is not enabled", "add enabled: true")
    if not section.enabled and spec.status_check != StatusCheck():
        yield Finding(("statusCheck",), "has no effect, as mirroring is not enabled", "remove it")
    scheduled = {schedule["path"] for schedule in snapshots.schedules(section)}
    for index, retention in enumerate(section.snapshot_retention):
        if snapshots.normal_path(retention.path) not in scheduled:
            path = ("mirroring", "snapshotRetention", index)
            message = "has no effect, as no schedule has this path"
            yield Finding(path, message, "add one to snapshotSchedules", retention.path or "/")


_POOL_FIELDS = ("metadataPool.**", "dataPools.**")
# The second argument of a Rule names the fields that its check reads; `**` covers all nested ones.
# The check is skipped if one of these fields is invalid.
ERROR_RULES: tuple[Rule[FilesystemSpec], ...] = (
    Rule(_check_pools, _POOL_FIELDS),
    Rule(_check_replicated_pools, _POOL_FIELDS),
    Rule(_check_resources, ("metadataServer.resources.**",)),
    Rule(_check_pool_names, (*_POOL_FIELDS, "preservePoolNames")),
    Rule(_check_schedules, ("mirroring.**",)),
)
WARNINGS: tuple[Rule[FilesystemSpec], ...] = (
    Rule(_warn_unnamed_pools),
    Rule(_warn_mirroring),
    Rule(_pool_warnings, _POOL_FIELDS),
)
