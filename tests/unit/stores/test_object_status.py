"""Test the status that the operator writes to objects, and how it refuses forbidden edits.

`VALID_SPECS` has a valid spec for each kind, and `resource_manifest` builds an object named "x". A
resource's `problems` say why it is invalid, and `kind.name_in_ceph` returns its name in Ceph.
`make_pool(name)` is a CephBlockPool.
"""

from copy import deepcopy
from types import SimpleNamespace

import pytest

from orchestrator.kinds.pools import BLOCK_POOL
from orchestrator.kinds.states import Phase, State
from orchestrator.stores.kubernetes import children
from orchestrator.stores.kubernetes.connection import Kind
from orchestrator.stores.kubernetes.objects import ChildResource, Objects
from tests.fakes.clusters import make_ceph_cluster
from tests.unit.kinds.test_field_effects import VALID_SPECS
from tests.unit.kinds.test_invalid_specs import resource_manifest
from tests.unit.kinds.test_states import NOON, make_pool

TENANT, GROUP = "CephBlockPoolRadosNamespace", "CephFilesystemSubVolumeGroup"


def store_with_object(kind, **spec):
    """Return a store that holds one object, and that object."""
    raw = resource_manifest(kind, spec={**VALID_SPECS[kind], **spec})
    connection = SimpleNamespace(
        served=lambda version: (Kind(version, kind),),
        list=lambda *_: [deepcopy(raw)],
        get=lambda *_: raw,
        replace=lambda _kind, whole, **_: raw.update(whole) or raw,
    )
    return Objects(connection=connection, now=lambda: NOON, profiles=None), raw


def reread_resource(store):
    """Read the store's only object again, and return it as a parsed resource."""
    return store.found(make_ceph_cluster())[0]


def put(store, phase=Phase.READY):
    """Write this phase to the object's status, and return whether the status has changed."""
    return store.write_status(reread_resource(store), State(phase=phase, fields={"info": {}}))


@pytest.mark.parametrize(
    ("kind", "field"),
    [
        *((TENANT, field) for field in ("name", "blockPoolName", "clusterID")),
        *((GROUP, field) for field in ("name", "filesystemName", "clusterID")),
        (GROUP, "csiMetadataRadosNamespace"),
        ("CephClient", "secretName"),
    ],
)
def test_an_edit_of_an_immutable_field_is_refused_until_it_is_undone(kind, field):
    store, raw = store_with_object(kind)
    assert [put(store), put(store)] == [True, False]
    before = reread_resource(store)

    raw["spec"][field] = "edited"
    put(store, Phase.FAILURE)
    assert f"spec.{field} is immutable" in reread_resource(store).problems
    assert before.kind.name_in_ceph(reread_resource(store).child) == before.kind.name_in_ceph(
        before.child
    )
    assert "edited" not in str(children.list_valid_resources(store.connection, make_ceph_cluster()))

    raw["spec"] = VALID_SPECS[kind]
    assert reread_resource(store).problems == ""


def test_writing_out_the_default_name_is_no_edit():
    store, raw = store_with_object(TENANT)
    put(store)
    raw["spec"]["name"] = "x"
    assert reread_resource(store).problems == ""


def test_an_invalid_value_can_be_corrected():
    store, raw = store_with_object(TENANT, name="a/b")
    put(store, Phase.FAILURE)
    raw["spec"]["name"] = "b"
    assert reread_resource(store).problems == ""


def test_an_edited_namespace_still_needs_its_pool():
    store, raw = store_with_object(TENANT)
    put(store)
    raw["spec"]["blockPoolName"] = "edited"
    pool = {"metadata": {"namespace": "rook-ceph", "name": "a"}}
    dependents = store.dependents(ChildResource(kind=BLOCK_POOL, raw=pool, child=make_pool("a")))
    assert dependents == {"CephBlockPoolRadosNamespaces": ("x",)}


def test_the_ready_condition_names_fields_without_effect():
    store, _ = store_with_object("CephObjectStore", security={"keyRotation": {"enabled": True}})
    put(store)
    assert "does not act on: spec.security.keyRotation" in reread_resource(store).message


@pytest.mark.parametrize(
    ("phase", "expected"),
    [
        (Phase.PROGRESSING, "Reconciling"),
        (Phase.FAILURE, "ReconcileFailed"),
        (Phase.READY, "Ready"),
    ],
)
def test_an_object_user_has_rooks_phases(phase, expected):
    store, _ = store_with_object("CephObjectStoreUser")
    put(store, phase)
    assert reread_resource(store).phase == expected


@pytest.mark.parametrize(
    ("kind", "before", "expected"),
    [
        ("CephClient", {}, {"keyGeneration": 1}),
        ("CephClient", {"cephx": {"keyGeneration": 4}}, {"keyGeneration": 4}),
        ("CephFilesystem", {}, {"daemon": {"keyGeneration": 1}}),
        ("CephObjectStore", {}, {"daemon": {"keyGeneration": 1}}),
    ],
)
def test_a_key_has_the_first_generation_unless_rook_has_rotated_it(kind, before, expected):
    store, raw = store_with_object(kind)
    raw["status"] = before
    put(store)
    assert raw["status"]["cephx"] == expected
