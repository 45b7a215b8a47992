"""A zone in shared pools gets Rook's names. The location of its data never changes.

`NEW_ZONE` is the JSON of a zone with pools of its own. `layouts.apply_to_zone` applies a layout to
such JSON. Its `used` says that the zone is in use.
"""

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common.managed_file import (
    HostError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.sites import layouts

from orchestrator.kinds.object_stores import shared_pools
from orchestrator.kinds.object_stores.spec import SharedPools

OWN_POOLS = {"index_pool": "paris.rgw.buckets.index", "storage_classes": {}}
NEW_ZONE = {
    "name": "paris",
    "domain_root": "paris.rgw.meta:root",
    "placement_pools": [{"key": "default-placement", "val": OWN_POOLS}],
}
COLD = {"name": "cold", "metadataPoolName": "m", "dataPoolName": "slow"}


def zone_layout(**more):
    """Return the layout of the zone paris for these `sharedPools` settings."""
    shared = {"metadataPoolName": "m", "dataPoolName": "d", **more}
    return shared_pools.layout("paris", SharedPools.model_validate(shared))


def data_pools(zone):
    """Return the data pool of each placement target of the zone."""
    return {
        placement["key"]: placement["val"]["storage_classes"]["STANDARD"]["data_pool"]
        for placement in zone["placement_pools"]
    }


def test_a_used_zone_gets_another_placement_and_keeps_one_that_left_the_manifest():
    zone = layouts.apply_to_zone(NEW_ZONE, zone_layout(), used=False)
    assert (zone["domain_root"], "dedup_pool" in zone) == ("m:paris.meta.root", False)
    zone = layouts.apply_to_zone(zone, zone_layout(poolPlacements=(COLD,)), used=True)
    assert data_pools(zone) == {
        "cold": "slow:paris.cold.data",
        "default-placement": "d:paris.buckets.data",
    }
    assert layouts.apply_to_zone(zone, zone_layout(), used=True) == zone


@pytest.mark.parametrize(
    "after", [{}, zone_layout(metadataPoolName="n"), zone_layout(dataPoolName="e")]
)
def test_a_used_zone_does_not_move_to_other_pools(after):
    with pytest.raises(HostError, match="would not find it"):
        layouts.apply_to_zone(
            layouts.apply_to_zone(NEW_ZONE, zone_layout(), used=False), after, used=True
        )


def test_a_used_zone_with_its_own_pools_does_not_move_to_shared_ones():
    with pytest.raises(HostError, match=r"it has data in paris\.rgw\.meta:root"):
        layouts.apply_to_zone(NEW_ZONE, zone_layout(), used=True)
