"""The facts that only `orchestrator audit` gathers. Most come from `ceph report`."""

from collections.abc import Mapping
from dataclasses import dataclass, field

from orchestrator.model.names import OsdId


@dataclass(frozen=True, slots=True, kw_only=True)
class OsdMetadata:
    """What an OSD reported when it last started. Sizes are in bytes, and 0 if unknown.

    - `db_size`: 0 if the DB is on the data device
    - `created_by`: the Ceph version that created the OSD; older OSDs do not record it
    - `distro`, `distro_version`: the host's operating system; empty for an OSD in a container
    """

    id: OsdId
    store: str = ""
    size: int = 0
    db_size: int = 0
    is_db_rotational: bool = False
    min_alloc_size: int = 0
    created_by: str = ""
    distro: str = ""
    distro_version: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class PoolDetails:
    """A pool's statistics. `allocated_bytes` counts all replicas; `data_bytes` counts one.

    `cache_of` names the pool for which this one is a cache tier.
    """

    name: str
    data_bytes: int = 0
    allocated_bytes: int = 0
    unfound_objects: int = 0
    cache_of: str = ""
    is_full: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class DiskHealth:
    """A disk in `ceph device ls`. `wear` is the used part of its rated life, where 1 is all.

    `fails_by` is the date by which Ceph expects a failure, or "".
    """

    id: str
    daemons: tuple[str, ...] = ()
    wear: float | None = None
    fails_by: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Details:
    """Facts that a plan does not need. The default values raise no finding.

    - `date`: the day of the report, such as `2026-11-18`
    - `oldest_client`: the value of `require_min_compat_client`
    - `old_buckets`: the CRUSH buckets with the algorithm `straw`
    - `reweights`: the OSDs that are in, with a reweight below 1
    - `has_cephadm`, `is_balancer_on`, `disks`: None if unknown
    """

    date: str = ""
    stored_osd_maps: int = 0
    osd_map_flags: tuple[str, ...] = ()
    oldest_client: str = ""
    upmap_entries: int = 0
    erasure_profiles: tuple[str, ...] = ()
    tunables: Mapping[str, int] = field(default_factory=dict)
    old_buckets: tuple[str, ...] = ()
    reweights: Mapping[OsdId, float] = field(default_factory=dict)
    osds: tuple[OsdMetadata, ...] = ()
    pools: tuple[PoolDetails, ...] = ()
    has_cephadm: bool | None = None
    is_balancer_on: bool | None = None
    disks: tuple[DiskHealth, ...] | None = None
