"""Renaming or moving a pool in the manifest must never create a new, empty pool.

`facts_with_filesystem(*BOTH_MDS)` returns the facts of the filesystem FILESYSTEM_IN_CEPH with both
MDS daemons and the FILESYSTEM_POOLS files-metadata and files-data0. A data pool without a name is
called `data<index>`.
"""

from dataclasses import replace

import pytest

from orchestrator.model.facts import Pool
from tests.unit.kinds.filesystems.test_filesystem_planning import (
    BOTH_MDS,
    FILESYSTEM_IN_CEPH,
    FILESYSTEM_POOLS,
    change_lines,
    facts_with_filesystem,
    plan_filesystem,
    reason_codes,
)

COPIES = {"replicated": {"size": 3}}
WIDE = Pool(
    id=3,
    name="files-wide",
    rule="files-wide",
    applications=("cephfs",),
    owner="CephFilesystem=files",
)
WITH_TWO_DATA_POOLS = replace(FILESYSTEM_IN_CEPH, data_pools=("files-data0", "files-wide"))


@pytest.mark.parametrize(
    ("pools", "name"),
    [
        ([{"name": "bulk", **COPIES}], "files-bulk"),
        ([{"name": "wide", **COPIES}, COPIES], "files-data1"),
    ],
    ids=["renamed", "moved"],
)
def test_the_new_name_is_refused_and_both_are_named(pools, name):
    cluster_facts = facts_with_filesystem(
        *BOTH_MDS, pools=(*FILESYSTEM_POOLS, WIDE), filesystems=(WITH_TWO_DATA_POOLS,)
    )
    plan = plan_filesystem(cluster_facts, dataPools=pools)
    assert (change_lines(plan), reason_codes(plan.blocked)) == ([], ["FilesystemPoolRenamed"])
    assert f"ceph osd pool rename files-data0 {name}" in plan.blocked[0].message


def test_an_additional_pool_is_made():
    plan = plan_filesystem(
        facts_with_filesystem(*BOTH_MDS), dataPools=[COPIES, {"name": "wide", **COPIES}]
    )
    assert change_lines(plan) == [
        "create pool files-wide",
        "set pool files-wide of filesystem files",
    ]


def test_a_pool_that_somebody_else_added_prevents_nothing():
    theirs = replace(FILESYSTEM_IN_CEPH, data_pools=("files-data0", "archive"))
    cluster_facts = facts_with_filesystem(*BOTH_MDS, filesystems=(theirs,))
    assert (
        plan_filesystem(cluster_facts, dataPools=[COPIES, {"name": "wide", **COPIES}]).blocked == ()
    )


def test_a_renamed_pool_for_metadata_is_not_made_and_told():
    """No pool is created for the new name, and the plan warns about the difference."""
    plan = plan_filesystem(
        facts_with_filesystem(*BOTH_MDS), metadataPool={"name": "meta", **COPIES}
    )
    assert change_lines(plan) == []
    assert "FilesystemDiffers" in reason_codes(plan.notices)


def test_a_rename_is_found_with_preserved_pool_names():
    existing_pools = (FILESYSTEM_POOLS[0], replace(FILESYSTEM_POOLS[1], name="fast"))
    cluster_facts = facts_with_filesystem(
        *BOTH_MDS,
        pools=existing_pools,
        filesystems=(replace(FILESYSTEM_IN_CEPH, data_pools=("fast",)),),
    )
    plan = plan_filesystem(
        cluster_facts, preservePoolNames=True, dataPools=[{"name": "quick", **COPIES}]
    )
    assert (change_lines(plan), reason_codes(plan.blocked)) == ([], ["FilesystemPoolRenamed"])


def test_unnamed_pools_do_not_get_the_settings_of_each_other():
    two_copies = {"replicated": {"size": 2}}
    existing_pools = (
        *FILESYSTEM_POOLS,
        replace(FILESYSTEM_POOLS[1], id=3, name="files-data1", size=2),
    )
    filesystem = replace(FILESYSTEM_IN_CEPH, data_pools=("files-data0", "files-data1"))
    cluster_facts = facts_with_filesystem(
        *BOTH_MDS, pools=existing_pools, filesystems=(filesystem,)
    )
    for reordered in ([two_copies, COPIES], [two_copies]):
        plan = plan_filesystem(cluster_facts, dataPools=reordered)
        assert (change_lines(plan), reason_codes(plan.blocked)) == (
            [],
            ["FilesystemPoolsReordered"],
        )
    for intended in (
        [two_copies, two_copies],
        [{"name": "data0", **two_copies}, {"name": "data1", **COPIES}],
    ):
        assert plan_filesystem(cluster_facts, dataPools=intended).blocked == ()
