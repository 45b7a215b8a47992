"""Test which objects can be deleted on hosts, and what prevents a deletion.

`pool_facts(*pools)` returns facts with these pools, and `facts_with_filesystem()` facts with the
filesystem `files`. We know what we created by a pool's `owner` tag, and by our markers in the mons
(`made`). `make_subvolume_group()` is the subvolume group that GROUP_MARKERS marks.
`plan_of_planner` runs a single planner, and LAYOUT tells it on which host Ceph's commands run.
`deletion_plan(to delete, manifest, facts, layout)` plans a deletion. `report_removed_from_manifest`
warns about what we created and the manifest no longer has.
"""

from dataclasses import replace

import pytest

from orchestrator.kinds import leaving
from orchestrator.model.names import HostName
from orchestrator.model.objects import Objects
from orchestrator.model.plan import Layout
from orchestrator.reconcile import planner
from tests.fakes import facts
from tests.fakes.clusters import make_ceph_cluster
from tests.fakes.plans import deletion_plan, plan_for, plan_of_planner
from tests.unit.kinds.filesystems.test_filesystem_planning import facts_with_filesystem
from tests.unit.kinds.filesystems.test_group_planning import (
    FILESYSTEM_RESOURCE,
    make_subvolume_group,
)
from tests.unit.kinds.pools.test_pool_planning import IMAGES_POOL, pool_facts

OUR_POOL = replace(IMAGES_POOL, owner="CephBlockPool=images")
GROUP_MARKERS = {"CephFilesystemSubVolumeGroup/files/team-a": "5e-0"}
LAYOUT = Layout(admin_host=HostName("store-a"))


def cluster_with_resources(*children):
    """Return a CephCluster with these resources."""
    return Objects(cluster=make_ceph_cluster(), children=children)


def resource_labels(children):
    """Return the label of each resource, such as `CephBlockPool/images`."""
    return [leaving.label(child) for child in children]


def test_only_what_was_made_here_is_told_to_be_deletable():
    """`IMAGES_POOL` is tagged for the resource `images`, so the pool `theirs` does not count."""
    assert resource_labels(
        leaving.created_resources(pool_facts(OUR_POOL, replace(IMAGES_POOL, id=2, name="theirs")))
    ) == ["CephBlockPool/images"]
    assert resource_labels(
        leaving.created_resources(facts_with_filesystem(made=GROUP_MARKERS, pools=()))
    ) == ["CephFilesystemSubVolumeGroup/files/team-a"]


def test_an_object_of_the_manifest_gets_no_notice():
    cluster_facts = facts_with_filesystem(made=GROUP_MARKERS, pools=())
    assert (
        plan_of_planner(
            leaving.report_removed_from_manifest,
            cluster_with_resources(make_subvolume_group()),
            cluster_facts,
            LAYOUT,
        ).notices
        == ()
    )
    (notice,) = plan_of_planner(
        leaving.report_removed_from_manifest, cluster_with_resources(), cluster_facts, LAYOUT
    ).notices
    assert notice.code == "NotInManifest"


def test_in_kubernetes_users_delete_objects_themselves():
    cluster_facts = pool_facts(OUR_POOL)
    pods = {name: replace(host, pods=True) for name, host in cluster_facts.hosts.items()}
    assert (
        plan_of_planner(
            leaving.report_removed_from_manifest,
            cluster_with_resources(),
            replace(cluster_facts, hosts=pods),
            LAYOUT,
        ).notices
        == ()
    )


def test_without_a_quorum_nothing_is_deleted_and_the_plan_says_why():
    deletion = planner.Memory(
        mode=planner.ObjectDeletion(leaving.created_resources(pool_facts(OUR_POOL)))
    )
    plan = plan_for(
        facts.make_spec(), replace(facts.healthy_cluster(), cluster=None), memory=deletion
    )
    assert (plan.steps, [reason.code for reason in plan.blocked]) == ((), ["NoQuorum"])


@pytest.mark.parametrize("size", [0, 3 * 1024**3])
def test_the_plan_says_how_much_data_is_lost(size):
    cluster_facts = pool_facts(replace(OUR_POOL, stored=size))
    plan = deletion_plan(
        leaving.created_resources(cluster_facts), cluster_with_resources(), cluster_facts, LAYOUT
    )
    (change,) = plan.changes
    assert change.reason == ("3.0 GiB of data are lost" if size else "it has no data")


def test_a_group_is_deleted_alone():
    cluster_facts = facts_with_filesystem(made=GROUP_MARKERS, pools=())
    plan = deletion_plan(
        [make_subvolume_group()],
        cluster_with_resources(FILESYSTEM_RESOURCE, make_subvolume_group()),
        cluster_facts,
        LAYOUT,
    )
    assert [change.subject for change in plan.changes] == ["group team-a of filesystem files"]


def test_what_needs_others_goes_first():
    """A resource is deleted before those that it depends on."""
    (pool,) = leaving.created_resources(pool_facts(OUR_POOL))
    key = pool.key
    kinds = ("CephBlockPool", "CephObjectStore", "CephObjectStoreUser")
    resources = [replace(pool, key=replace(key, kind=kind)) for kind in kinds]
    assert [resource.key.kind for resource in leaving.sort_for_deletion(resources)] == list(
        reversed(kinds)
    )


def test_several_that_have_left_are_one_notice_with_one_command():
    cluster_facts = pool_facts(
        OUR_POOL, replace(OUR_POOL, id=2, name="more", owner="CephBlockPool=more")
    )
    (notice,) = plan_of_planner(
        leaving.report_removed_from_manifest, cluster_with_resources(), cluster_facts, LAYOUT
    ).notices
    assert "`orchestrator delete CephBlockPool/images CephBlockPool/more`" in notice.message
