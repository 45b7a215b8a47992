"""An existing Ceph object is taken over only if it matches the manifest.

The user can also allow the takeover explicitly.

A pool's `owner` is our tag on it: empty if it is not ours, and ending in `=taken` if we took it
over. `made` has our markers in the mons, which begin with `taken-` after a takeover. `NewPool/...`
marks a creation that has begun. `df` says which pools have data. A plan's `checks` are roles that
must succeed in check mode before a deleted resource loses its finalizer.
"""

from dataclasses import replace

import pytest

from orchestrator.kinds import leaving
from orchestrator.kinds.object_stores.s3_users import users
from orchestrator.kinds.object_stores.s3_users.user_spec import ObjectStoreUserSpec
from orchestrator.kinds.pools.spec import BlockPoolSpec
from orchestrator.kinds.table import CHILDREN
from orchestrator.model.names import ObjectKey
from orchestrator.model.objects import Child, Objects
from tests.fakes.clusters import make_ceph_cluster
from tests.unit.kinds.clients import test_client_planning as clients
from tests.unit.kinds.filesystems import test_filesystem_planning as files
from tests.unit.kinds.filesystems.test_group_planning import make_subvolume_group
from tests.unit.kinds.object_stores import test_object_store_planning as stores
from tests.unit.kinds.object_stores.test_object_users import META_POOL, user_alice
from tests.unit.kinds.pools import test_pool_planning as pools

KINDS = {kind.name: kind for kind in CHILDREN}
CONSENT = {"ceph-orchestrator/take-over": "yes-change-its-settings"}
TWO_REPLICAS = {"replicated": {"size": 2}}


def make_pool(**spec):
    """Return the CephBlockPool `images` with these spec fields."""
    pool_spec = BlockPoolSpec.model_validate({"replicated": {"size": 3}, **spec})
    return Child(key=ObjectKey("CephBlockPool", "rook-ceph", "images"), spec=pool_spec)


def with_ceph_state(cluster_facts, **view):
    """Return the facts with other values for what Ceph reports."""
    return replace(cluster_facts, cluster=replace(cluster_facts.cluster, **view))


def with_owner_tags(cluster_facts, owner=""):
    """Return the facts with this owner tag on every pool, and without our markers."""
    tagged_pools = tuple(replace(pool, owner=owner) for pool in cluster_facts.cluster.pools or ())
    return with_ceph_state(cluster_facts, pools=tagged_pools, made={})


def plan_resource(child, cluster_facts, *others):
    """Plan the resource `child`, beside `others`, against these facts."""
    return KINDS[child.key.kind].plan(
        Objects(cluster=make_ceph_cluster(), children=(*others, child)), cluster_facts
    )


def plan_deletion(child, cluster_facts):
    """Return the plan for deleting `child` in Kubernetes, given these facts."""
    nodes = {name: replace(host, pods=True) for name, host in cluster_facts.hosts.items()}
    return KINDS[child.key.kind].remove(child, replace(cluster_facts, hosts=nodes))


POOL_FACTS = with_owner_tags(pools.pool_facts(pools.IMAGES_POOL))
FILESYSTEM_FACTS = with_owner_tags(files.facts_with_filesystem(*files.BOTH_MDS))
STORE_FACTS = with_owner_tags(stores.store_facts(*stores.STORE_POOLS))
CLIENT_FACTS = with_owner_tags(clients.facts_with_users(clients.GLANCE_USER, owned=()))
CASES_BY_DIFFERENCE = {
    "2 replicas instead of 3": (make_pool(**TWO_REPLICAS), POOL_FACTS),
    "failure domain host": (make_pool(failureDomain="osd"), POOL_FACTS),
    "max_mds": (files.make_filesystem(metadataServer={"activeCount": 2}), FILESYSTEM_FACTS),
    "size of pool files-data0": (files.make_filesystem(dataPools=[TWO_REPLICAS]), FILESYSTEM_FACTS),
    "buckets.data": (
        stores.make_store("objects", {**stores.MINIMAL_STORE_SPEC, "dataPool": TWO_REPLICAS}),
        STORE_FACTS,
    ),
    "mon allow r instead of profile rbd": (
        clients.make_client(caps={"mon": "allow r"}),
        CLIENT_FACTS,
    ),
}


@pytest.mark.parametrize("difference", CASES_BY_DIFFERENCE)
def test_a_difference_blocks_until_the_annotation_allows_it(difference):
    child, cluster_facts = CASES_BY_DIFFERENCE[difference]
    plan = plan_resource(child, cluster_facts)
    assert (plan.changes, plan.roles, files.reason_codes(plan.blocked)) == (
        (),
        {},
        ["TakeoverRefused"],
    )
    assert difference in plan.blocked[0].message
    plan = plan_resource(replace(child, annotations=CONSENT), cluster_facts)
    assert (bool(plan.changes), plan.blocked) == (True, ())


@pytest.mark.parametrize("difference", CASES_BY_DIFFERENCE)
def test_deleting_a_blocked_object_deletes_nothing(difference):
    plan = plan_deletion(*CASES_BY_DIFFERENCE[difference])
    assert (plan.changes, plan.blocked) == ((), ())


def test_a_pool_that_agrees_is_taken_over_and_later_edits_apply():
    (entry,) = plan_resource(make_pool(), POOL_FACTS).roles["pools"]["pools_wanted"]
    assert entry["owner"] == "CephBlockPool=images=taken"
    after_takeover = with_owner_tags(POOL_FACTS, entry["owner"])
    assert (
        plan_resource(make_pool(), after_takeover).changes,
        leaving.created_resources(after_takeover),
    ) == ((), ())
    (edit,) = plan_resource(make_pool(**TWO_REPLICAS), after_takeover).roles["pools"][
        "pools_wanted"
    ]
    assert (edit["size"], edit["owner"]) == (2, entry["owner"])


def test_the_pools_of_ceph_itself_need_no_takeover():
    cluster_facts = with_owner_tags(
        pools.pool_facts(replace(pools.IMAGES_POOL, name=".mgr", applications=("mgr",)))
    )
    assert files.change_lines(
        plan_resource(make_pool(name=".mgr", **TWO_REPLICAS), cluster_facts)
    ) == ["set size of pool .mgr"]


def test_an_interrupted_creation_is_ours_and_is_finished():
    cluster_facts = with_ceph_state(POOL_FACTS, made={"NewPool/images": "CephBlockPool=images"})
    for child in (make_pool(), make_pool(**TWO_REPLICAS)):
        (entry,) = plan_resource(child, cluster_facts).roles["pools"]["pools_wanted"]
        assert entry["owner"] == "CephBlockPool=images"
    assert len(leaving.created_resources(cluster_facts)) == 1


def test_a_filesystem_without_described_pools_is_recorded():
    child = files.make_filesystem(dataPools=[])
    (entry,) = plan_resource(child, FILESYSTEM_FACTS).roles["filesystems"]["filesystems_wanted"]
    assert entry["taken_over"] is True
    assert (
        plan_resource(
            child, with_ceph_state(FILESYSTEM_FACTS, made={"CephFilesystem/files": "taken-0"})
        ).changes
        == ()
    )


def test_a_client_that_agrees_is_recorded():
    (entry,) = plan_resource(clients.make_client(), CLIENT_FACTS).roles["clients"]["clients_wanted"]
    assert entry["taken_over"] is True
    after_takeover = with_ceph_state(
        CLIENT_FACTS, made={"CephClient/client.glance": "taken-sha256:1"}
    )
    assert (
        plan_resource(clients.make_client(), after_takeover).changes,
        leaving.created_resources(after_takeover),
    ) == (
        (),
        (),
    )
    assert plan_resource(clients.make_client(caps={"mon": "allow r"}), after_takeover).changes


def test_a_user_that_was_taken_over_was_not_made_here():
    text = f"taken-{users.module_input(user_alice())['record']}-{META_POOL.id}"
    cluster_facts = with_ceph_state(STORE_FACTS, made={"CephObjectStoreUser/objects/alice": text})
    assert leaving.created_resources(cluster_facts) == ()
    store = stores.make_store("objects", stores.MINIMAL_STORE_SPEC)
    assert plan_resource(user_alice(), cluster_facts, store).changes == ()


def test_the_group_csi_comes_with_our_filesystem():
    """The subvolume group `csi` counts as ours exactly if we created its filesystem."""
    child = replace(
        make_subvolume_group(), spec=make_subvolume_group().spec.model_copy(update={"name": "csi"})
    )
    for owner, is_ours in (("CephFilesystem=files", True), ("", False)):
        roles = plan_resource(child, with_owner_tags(FILESYSTEM_FACTS, owner)).roles
        assert roles["subvolume_groups"]["subvolume_groups_wanted"][0].get("ours", False) is is_ours


def test_without_its_filesystem_a_pool_goes_only_if_it_is_empty_or_ours():
    cluster_facts = with_ceph_state(
        FILESYSTEM_FACTS, filesystems=(), df={"pools": {"files-data0": 7}}
    )
    for owner, gone in (
        ("", []),
        ("CephFilesystem=files=taken", ["files-metadata"]),
        ("CephFilesystem=files", ["files-metadata", "files-data0"]),
    ):
        roles = plan_deletion(files.make_filesystem(), with_owner_tags(cluster_facts, owner)).roles
        assert roles["filesystems"]["filesystems_removed"][0]["pools"] == gone


def test_without_its_list_of_buckets_a_store_keeps_the_data_of_others():
    """Only two of the store's pools are left. The one with data was taken over, so it stays."""
    data = "objects.rgw.buckets.data"
    cluster_facts = with_owner_tags(
        stores.store_facts(*stores.STORE_POOLS[-2:]), "CephObjectStore=objects=taken"
    )
    plan = plan_deletion(
        stores.make_store("objects", stores.MINIMAL_STORE_SPEC),
        with_ceph_state(cluster_facts, df={"pools": {data: 7}}),
    )
    gone = plan.roles["object_stores"]["object_stores_removed"][0]["pools"]
    assert (data in gone, "objects.rgw.otp" in gone) == (False, True)


@pytest.mark.parametrize(
    ("child", "cluster_facts", "checks"),
    [
        (make_pool(**TWO_REPLICAS), POOL_FACTS, {}),
        (
            files.make_filesystem(),
            FILESYSTEM_FACTS,
            {"filesystems": {"filesystems_removed": [{"name": "files", "preserve": True}]}},
        ),
        (
            stores.make_store("objects", stores.MINIMAL_STORE_SPEC),
            STORE_FACTS,
            {"object_stores": {"object_stores_removed": [{"name": "objects"}]}},
        ),
    ],
    ids=["pool", "filesystem", "store"],
)
def test_what_was_not_taken_over_is_checked_and_left_with_a_word(child, cluster_facts, checks):
    """Deleting such a resource removes nothing from Ceph, and a warning says so."""
    plan = plan_deletion(child, cluster_facts)
    assert (plan.roles, plan.checks) == ({}, checks)
    assert [notice.code for notice in plan.notices] == ["LeftInCeph"]


def test_the_keys_of_a_user_that_was_not_taken_over_are_said_to_stay_valid():
    key = ObjectKey("CephObjectStoreUser", "rook-ceph", "alice")
    (notice,) = plan_deletion(
        Child(key=key, spec=ObjectStoreUserSpec(store="objects")), STORE_FACTS
    ).notices
    assert notice.message.endswith(
        "its keys stay valid. To revoke them, run "
        "`radosgw-admin user suspend --uid alice --rgw-zone objects`"
    )
