"""Test a user's default placement and storage class, from the manifest to Ceph's commands.

`store_facts(*STORE_POOLS)` returns facts with the pools of the store `objects`, and
MINIMAL_STORE_SPEC is its spec. A LAYOUT maps each part of a zone to its `pool:namespace`.
"""

import json
from dataclasses import replace
from unittest.mock import Mock

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster.rgw import object_users
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.sites import (
    external,
    user_commands,
)

from orchestrator.kinds.object_stores import contents, placements
from orchestrator.kinds.object_stores.s3_users import users
from orchestrator.kinds.object_stores.s3_users.user_spec import ObjectStoreUserSpec
from orchestrator.model.applications.store_contents import ObjectStores, User
from orchestrator.model.manifest import SpecError
from orchestrator.model.names import ObjectKey
from orchestrator.model.objects import Child
from tests.unit.kinds.buckets.test_claim_rules import parse_with_cluster
from tests.unit.kinds.object_stores.test_object_store_planning import (
    MINIMAL_STORE_SPEC,
    STORE_POOLS,
    make_store,
    store_facts,
)

COLD = {"defaultPlacement": "archive", "defaultStorageClass": "COLD"}
LAYOUT = dict.fromkeys(
    ("index of archive", "class STANDARD of archive", "class COLD of archive", "metadata"), "pool:"
)
REMEDY = (
    ", only archive/COLD, archive/STANDARD; correct it, or add it to sharedPools.poolPlacements"
)


def module_input_for_alice(**fields):
    """Return the input of the Ansible module for the user alice with these spec fields."""
    spec = ObjectStoreUserSpec.model_validate({"store": "objects", **fields})
    return users.module_input(Child(key=ObjectKey(users.KIND, "rook-ceph", "alice"), spec=spec))


@pytest.mark.parametrize(
    ("spec", "expected"),
    [
        ({"defaultStorageClass": "COLD"}, "add spec.defaultPlacement"),
        ({"defaultPlacement": "archive/COLD"}, "must be the name of a placement"),
    ],
)
def test_a_wrong_placement_is_refused(spec, expected):
    user = {"apiVersion": "ceph.rook.io/v1", "kind": users.KIND, "spec": {"store": "s", **spec}}
    with pytest.raises(SpecError, match=expected):
        parse_with_cluster(user | {"metadata": {"name": "alice", "namespace": "rook-ceph"}})


@pytest.mark.parametrize(
    ("wanted", "layouts", "expected"),
    [
        (("archive", "COLD"), {"objects": LAYOUT}, []),
        (("", "COLD"), {"objects": LAYOUT}, []),
        (("fast", ""), {"objects": LAYOUT}, [("placement fast yet", True)]),
        (("slow", ""), {"objects": LAYOUT}, [(f"placement slow{REMEDY}", False)]),
        (
            ("archive", "ICE"),
            {"objects": LAYOUT},
            [(f"placement archive with storage class ICE{REMEDY}", False)],
        ),
        (("slow", ""), {}, []),
    ],
)
def test_the_zone_must_have_the_placement(wanted, layouts, expected):
    """`wanted` is a placement and a class. True in `expected`: the manifest is about to add it."""
    fast = {"name": "fast", "metadataPoolName": "ssd", "dataPoolName": "ssd"}
    store = make_store(
        "objects", {**MINIMAL_STORE_SPEC, "sharedPools": {"poolPlacements": (fast,)}}
    )
    cluster_facts = store_facts(*STORE_POOLS)
    cluster_facts = replace(
        cluster_facts,
        cluster=replace(cluster_facts.cluster, object_stores=ObjectStores(layouts=layouts)),
    )
    assert list(placements.blockers(*wanted, store, cluster_facts)) == [
        (f"object store objects has no {text}", is_coming) for text, is_coming in expected
    ]


def test_only_a_named_placement_is_compared():
    user = User(display_name="alice", placement="archive", storage_class="ICE")
    assert contents.user_differences(module_input_for_alice(), user) == ()
    assert contents.user_differences(module_input_for_alice(defaultPlacement="archive"), user) == ()
    (delta,) = contents.user_differences(module_input_for_alice(**COLD), user)
    assert delta.name == "defaultStorageClass"
    assert not {"placement", "storage_class"} & set(module_input_for_alice()), (
        "the record of each user would change"
    )


@pytest.mark.parametrize(
    ("spec", "present", "expected"),
    [
        ({}, ("archive", "COLD"), None),
        (COLD, ("archive", "COLD"), None),
        ({"defaultPlacement": "archive"}, ("archive", "COLD"), None),
        (COLD | {"defaultStorageClass": "STANDARD"}, ("archive", ""), None),
        (COLD, ("archive", ""), "COLD"),
        ({"defaultPlacement": "archive"}, ("fast", "ICE"), "STANDARD"),
    ],
)
def test_placement_and_class_are_set_together(spec, present, expected):
    """`present` is the user's placement and class in RGW, and `expected` the class to set."""
    user = {"display_name": "alice", "max_buckets": 1000, "op_mask": object_users.EVERY}
    user |= {"default_placement": present[0], "default_storage_class": present[1]}
    modify_command = (
        "user",
        "modify",
        "--uid=alice",
        "--placement-id=archive",
        f"--storage-class={expected}",
    )
    assert list(object_users.commands(module_input_for_alice(**spec), user)) == (
        [modify_command] if expected else []
    )
    assert bool(object_users.differences(module_input_for_alice(**spec), user)) == bool(expected)


@pytest.mark.parametrize(("answer", "later_placements"), [("COLD", []), ("", ["archive/COLD"])])
def test_an_older_admin_api_gets_the_class_inside_the_placement(
    monkeypatch, answer, later_placements
):
    """`answer` is the class that RGW reports back. If it is empty, a second request follows.

    `gateway.bucket` sends a request; its arguments are the method, the path and the query.
    """
    gateway = Mock(
        **{"bucket.return_value": json.dumps({"default_storage_class": answer}).encode()}
    )
    monkeypatch.setattr(external, "gateway", lambda _store: gateway)
    (create_command,) = object_users.commands(module_input_for_alice(**COLD), None)

    user_commands.run({"store": "objects", "external": True}, create_command)

    requests = [call.args for call in gateway.bucket.mock_calls]
    query, later = requests[0][2], requests[1:]
    assert (query["default-placement"], query["default-storage-class"]) == ("archive", "COLD")
    assert later == [
        ("POST", "admin/user", {"uid": "alice", "default-placement": rule})
        for rule in later_placements
    ]
