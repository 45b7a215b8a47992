"""The fields of a CephFilesystem: its pools, and the daemons (MDS) that serve it."""

import re
from typing import Annotated

from pydantic import AfterValidator, Field

from orchestrator.kinds.pools.spec import Peers, PoolSpec, SnapshotSchedule, StatusCheck
from orchestrator.model.spec.base import Section, StringMap, refuse
from orchestrator.model.spec.health import ProbeSpec
from orchestrator.model.spec.kube import Placement, Resources

Share = Annotated[float, Field(ge=0, le=1)] | None


class NamedPool(PoolSpec):
    """A pool of a filesystem.

    In Ceph, the pool is called `<filesystem>-<name>`. With `preservePoolNames`, it is called
    `<name>`.
    """

    name: str = ""


class MetadataServer(Section):
    """How many MDS there are, where they run, and how much memory they use.

    With `active_standby`, each active MDS has a standby-replay daemon that can take over
    immediately. The `cache_memory_*_factor` fields set the fraction of memory for the cache.
    """

    active_count: Annotated[int, Field(ge=1, le=50)]
    active_standby: bool = False
    annotations: StringMap = Field(default_factory=dict)
    cache_memory_limit_factor: Share = None
    cache_memory_request_factor: Share = None
    labels: StringMap = Field(default_factory=dict)
    liveness_probe: ProbeSpec | None = None
    placement: Placement = Placement()
    priority_class_name: str = ""
    resources: Resources = Resources()
    startup_probe: ProbeSpec | None = None

    @property
    def daemons(self) -> int:
        return self.active_count * (2 if self.active_standby else 1)


def _check_interval(value: str) -> str:
    if value and not re.fullmatch("[1-9][0-9]*[mhdwMy]", value):
        raise refuse(
            "must be a number of hours, days, weeks, months or years", "write 1h, 7d or 1M"
        )
    return value


def _check_duration(value: str) -> str:
    if value and not re.fullmatch("[nmhdwMy] +[1-9][0-9]*|([1-9][0-9]*[nmhdwMy])+", value):
        raise refuse("must say how many snapshots of a period stay", "write 'h 24' or 24h4w")
    return value


class DirectorySchedule(SnapshotSchedule):
    interval: Annotated[str, AfterValidator(_check_interval)] = ""


class Retention(Section):
    duration: Annotated[str, AfterValidator(_check_duration)] = ""
    path: str = ""


class FilesystemMirroring(Section):
    enabled: bool = False
    peers: Peers | None = None
    snapshot_retention: tuple[Retention, ...] = ()
    snapshot_schedules: tuple[DirectorySchedule, ...] = ()


class FilesystemSpec(Section):
    """A filesystem.

    If `dataPools` is missing, the filesystem must exist already, and only its MDS are managed.
    """

    metadata_pool: NamedPool
    metadata_server: MetadataServer
    data_pools: tuple[NamedPool, ...] = ()
    mirroring: FilesystemMirroring | None = None
    preserve_filesystem_on_delete: bool = False
    preserve_pool_names: bool = False
    preserve_pools_on_delete: bool = False
    status_check: StatusCheck = StatusCheck()
