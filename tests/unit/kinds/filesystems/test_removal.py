"""Test what is removed when a CephFilesystem is deleted, and what stays.

`make_filesystem()` is the CephFilesystem `files`. `facts_with_filesystem(*daemons)` returns the
facts of a cluster with that filesystem (FILESYSTEM_IN_CEPH), its FILESYSTEM_POOLS, and options in
the mons (`config`) for files-a to files-c. `BOTH_MDS[0]` is the daemon files-a. A pool's `owner` is
the tag that we put on it: empty if others made the pool, and ending in `=stays` if it is to be
preserved.
"""

from dataclasses import replace

from orchestrator.kinds.filesystems import removal
from orchestrator.model.facts import AuthEntity, Pool
from tests.unit.kinds.filesystems.test_filesystem_planning import (
    BOTH_MDS,
    FILESYSTEM_IN_CEPH,
    FILESYSTEM_POOLS,
    facts_with_filesystem,
    make_filesystem,
    reason_codes,
)

USERS = tuple(AuthEntity(entity=f"mds.{name}", caps={}) for name in ("files-a", "other-a"))
OUR_POOLS = tuple(replace(pool, owner="CephFilesystem=files") for pool in FILESYSTEM_POOLS)
FACTS_WITHOUT_FILESYSTEM = facts_with_filesystem(config=(), filesystems=(), pools=())


def plan_removal(cluster_facts, **spec):
    """Return the subjects and the role variables of the deletion plan for these facts."""
    plan = removal.plan(make_filesystem(**spec), cluster_facts)
    return [change.subject for change in plan.changes], plan.roles


def test_a_filesystem_goes_with_its_pools_and_daemons():
    subjects, roles = plan_removal(facts_with_filesystem(BOTH_MDS[0], auth=USERS, pools=OUR_POOLS))
    assert subjects == [
        "filesystem files",
        "pool files-metadata",
        "pool files-data0",
        "mds.files-a",
        "mds.files-b",
        "mds.files-c",
    ]
    ((entry,),) = roles["filesystems"].values()
    assert (entry["name"], entry["pools"]) == ("files", ["files-metadata", "files-data0"])
    assert (entry["mds"], entry["users"]) == ([{"id": "files-a"}], ["mds.files-a"])
    assert {"section": "mds.files-c", "name": "mds_join_fs"} in entry["settings"]


def test_nothing_is_left_to_do_once_all_of_it_is_gone():
    assert plan_removal(FACTS_WITHOUT_FILESYSTEM) == ([], {})


def test_pools_of_others_stay():
    shared = Pool(id=7, name="files-data0", rule="r", applications=("cephfs", "rbd"))
    other = replace(FILESYSTEM_IN_CEPH, name="other", data_pools=())
    cluster_facts = facts_with_filesystem(
        pools=(FILESYSTEM_POOLS[0], shared), filesystems=(FILESYSTEM_IN_CEPH, other), config=()
    )
    assert plan_removal(cluster_facts)[0] == ["filesystem files"]


def test_a_filesystem_can_be_preserved():
    for spec in ({"preserveFilesystemOnDelete": True}, {"dataPools": []}):
        subjects, roles = plan_removal(facts_with_filesystem(BOTH_MDS[0], config=()), **spec)
        assert subjects == ["mds.files-a"]
        (entry,) = roles["filesystems"]["filesystems_removed"]
        assert (entry["name"], entry["preserve"], entry["pools"]) == ("files", True, [])


def test_what_ceph_did_not_tell_is_not_taken_for_gone():
    """If Ceph's filesystems are unknown, the deletion must not count as finished."""
    assert reason_codes(
        removal.plan(make_filesystem(), facts_with_filesystem(filesystems=None)).blocked
    ) == ["FilesystemsUnknown"]


def test_on_hosts_pools_that_somebody_else_made_stay():
    foreign_pools = tuple(replace(pool, owner="") for pool in OUR_POOLS)
    assert plan_removal(facts_with_filesystem(pools=foreign_pools, config=()))[0] == [
        "filesystem files"
    ]


def test_a_filesystem_that_was_made_here_is_known_by_its_pools():
    (resource,) = removal.created_filesystems(facts_with_filesystem(pools=OUR_POOLS))
    assert (resource.key.name, resource.spec.preserve_filesystem_on_delete) == ("files", False)
    preserved_pools = tuple(replace(pool, owner=f"{pool.owner}=stays") for pool in OUR_POOLS)
    assert (
        list(
            removal.created_filesystems(
                facts_with_filesystem(pools=preserved_pools, filesystems=(), config=())
            )
        )
        == []
    )


def test_a_filesystem_of_others_is_not_ours_because_of_one_pool_that_we_added():
    foreign_pools = (replace(OUR_POOLS[0], owner=""), *OUR_POOLS[1:])
    assert list(removal.created_filesystems(facts_with_filesystem(pools=foreign_pools))) == []
