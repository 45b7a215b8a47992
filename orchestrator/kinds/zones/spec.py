"""The fields of CephObjectRealm, CephObjectZoneGroup and CephObjectZone, and their status."""

from orchestrator.kinds.object_stores.spec import SharedPools
from orchestrator.kinds.pools.spec import PoolSpec
from orchestrator.model.crd.status import Condition
from orchestrator.model.spec.base import Int64, Section


class Pull(Section):
    endpoint: str = ""


class RealmSpec(Section):
    """A realm: all sites in it have the same users and buckets."""

    default_realm: bool = False
    pull: Pull = Pull()


class ZoneGroupSpec(Section):
    """A zone group: all zones in it have the same objects."""

    realm: str


class ZoneSpec(Section):
    """A zone: one cluster's copy of the objects.

    If the manifest does not describe the zone's pools, they must exist already.
    """

    zone_group: str
    custom_endpoints: tuple[str, ...] = ()
    data_pool: PoolSpec = PoolSpec()
    metadata_pool: PoolSpec = PoolSpec()
    preserve_pools_on_delete: bool = True
    shared_pools: SharedPools = SharedPools()


class SiteStatus(Section):
    conditions: tuple[Condition, ...] = ()
    observed_generation: Int64 = 0
    phase: str = ""
