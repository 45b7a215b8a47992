"""Test which objects depend on a pool.

The deletion of the pool waits for these objects, so that they keep their data.
"""

from types import SimpleNamespace

import pytest

from orchestrator.kinds.pools import BLOCK_POOL
from orchestrator.stores.kubernetes.connection import Kind
from orchestrator.stores.kubernetes.objects import ChildResource, Objects
from tests.unit.kinds.test_states import make_pool

# The CephBlockPool that is deleted, as the API server has it. `make_pool` builds its parsed form.
RAW = {"metadata": {"namespace": "rook-ceph", "name": "shared"}}
CLASSES = [{"name": "COLD", "dataPoolName": "shared"}]


@pytest.mark.parametrize(
    ("kind", "spec", "expected"),
    [
        ("CephBlockPoolRadosNamespace", {"blockPoolName": "shared"}, True),
        ("CephBlockPoolRadosNamespace", {"blockPoolName": "other"}, False),
        ("CephObjectStore", {"sharedPools": {"dataPoolName": "shared"}}, True),
        ("CephObjectStore", {"sharedPools": {"metadataPoolName": "other"}}, False),
        ("CephObjectStore", {"metadataPool": {"replicated": {"size": 3}}}, False),
        (
            "CephObjectZone",
            {"sharedPools": {"poolPlacements": [{"name": "shared", "dataPoolName": "x"}]}},
            False,
        ),
        (
            "CephObjectZone",
            {"sharedPools": {"poolPlacements": [{"name": "x", "storageClasses": CLASSES}]}},
            True,
        ),
    ],
)
def test_objects_that_store_data_in_a_pool_need_it(kind, spec, expected):
    version = BLOCK_POOL.api_version
    other = {"metadata": {"name": "user"}, "spec": spec}
    connection = SimpleNamespace(
        served=lambda _version: (Kind(version, kind),), list=lambda _kind, _namespace: [other]
    )
    store = Objects(connection=connection, now=None, profiles=None)
    pool = ChildResource(kind=BLOCK_POOL, raw=RAW, child=make_pool("shared"))
    assert store.dependents(pool) == ({f"{kind}s": ("user",)} if expected else {})
