"""The module creates filesystems on their pools, and changes the settings that differ.

It ends only after an MDS serves the filesystem.
"""

import errno

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
    CephError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_filesystem

from tests.unit.plugins.module_utils.views.test_cluster_view import REPLICATED_POOL
from tests.unit.plugins.modules.conftest import Answer, timeout_answer

FILES = {"name": "files", "metadata_pool": "files-metadata", "data_pools": ["files-data0"]}
POOLS = ("files-metadata", "files-data0", "files-wide")


def fs_map(name="files", **values):
    """Return a filesystem with one active MDS, as `ceph fs dump` prints it."""
    info = {"gid_4123": {"name": f"{name}-a", "rank": 0, "state": "up:active"}}
    defaults = {"fs_name": name, "metadata_pool": 1, "data_pools": [2], "max_mds": 1, "flags": 18}
    return {"id": 1, "mdsmap": {**defaults, "in": [0], "info": info, **values}}


@pytest.fixture(autouse=True)
def cluster_with_filesystem(ceph):
    """Give the fake cluster three pools and the filesystem `files` with an active MDS."""
    pools = [
        {**REPLICATED_POOL, "pool": pool_id, "pool_name": name}
        for pool_id, name in enumerate(POOLS, 1)
    ]
    ceph.answers["osd dump"] = {"pools": pools}
    ceph.answers["fs dump"] = {"filesystems": [fs_map(standby_count_wanted=1)]}
    ceph.answers["fs subvolumegroup create"] = ""
    ceph.answers["fs subvolumegroup ls"] = [{"name": "csi"}]
    ceph.answers["mgr dump"] = {}


def write_commands(ceph):
    """Return the commands that changed something, except those for subvolume groups."""
    return [
        command
        for command in ceph.changes()
        if not command[0].startswith(("fs dump", "fs subvolumegroup"))
    ]


def test_a_filesystem_as_described_is_left_alone(run_module, ceph):
    assert run_module(ceph_filesystem, filesystems=[FILES])["changed"] is False
    assert write_commands(ceph) == []


def test_a_lost_answer_does_not_end_the_wait_for_an_mds(run_module, ceph):
    """`timeout_answer()` is a timeout, after which the module connects again."""
    starting = Answer({"filesystems": [fs_map(standby_count_wanted=1, info={})]})
    ceph.answers["fs dump"] = [
        starting,
        starting,
        timeout_answer(),
        Answer(ceph.answers["fs dump"]),
    ]
    assert "failed" not in run_module(ceph_filesystem, filesystems=[FILES])
    assert ceph.connections == 2


@pytest.mark.parametrize(("code", "fails_over"), [(errno.ESHUTDOWN, True), (errno.EACCES, False)])
def test_only_a_mgr_that_was_evicted_is_replaced(run_module, ceph, code, fails_over):
    ceph.answers["fs subvolumegroup ls"] = [Answer(CephError(code, "opendir")), Answer([])]
    ceph.answers["mgr fail"] = ""

    result = run_module(ceph_filesystem, filesystems=[FILES])

    assert ("failed" not in result) is fails_over
    assert write_commands(ceph) == ([("mgr fail", {})] if fails_over else [])


def test_a_new_filesystem_is_made_on_its_pools(run_module, ceph):
    def create(**_arguments):
        ceph.answers["fs dump"] = {"filesystems": [fs_map()]}
        return ""

    ceph.answers["fs dump"] = {"filesystems": []}
    ceph.answers["fs new"] = create
    ceph.answers["fs subvolumegroup ls"] = []
    wanted = {**FILES, "data_pools": ["files-data0", "files-wide"], "standbys_wanted": 0}
    assert run_module(ceph_filesystem, filesystems=[wanted])["changed"] is True
    flag = {"flag_name": "enable_multiple", "val": "true", "yes_i_really_mean_it": True}
    assert write_commands(ceph) == [
        ("fs flag set", flag),
        ("fs new", {"fs_name": "files", "metadata": "files-metadata", "data": "files-data0"}),
        ("fs add_data_pool", {"fs_name": "files", "pool": "files-wide"}),
        ("fs set", {"fs_name": "files", "var": "standby_count_wanted", "val": "0"}),
    ]
    group = {"vol_name": "files", "group_name": "csi", "target": "mgr"}
    assert ceph.changes()[-1] == ("fs subvolumegroup create", group)


def test_what_differs_is_set(run_module, ceph):
    info = {rank: {"name": str(rank), "state": "up:active"} for rank in range(2)}
    ceph.answers["fs dump"] = {"filesystems": [fs_map(**{"in": [0, 1], "info": info})]}
    run_module(ceph_filesystem, filesystems=[{**FILES, "max_mds": 2, "standby_replay": True}])
    assert [arguments["var"] for _, arguments in write_commands(ceph)] == [
        "allow_standby_replay",
        "max_mds",
        "standby_count_wanted",
    ]


@pytest.mark.parametrize(
    ("values", "why"),
    [
        ({"info": {}}, "0 of 1 MDS are active"),
        ({"in": [0, 1]}, "1 MDS still gives up its part"),
    ],
    ids=["nobody", "too-many"],
)
def test_a_filesystem_that_is_not_served_is_an_error(run_module, ceph, values, why):
    ceph.answers["fs dump"] = {"filesystems": [fs_map(standby_count_wanted=1, **values)]}
    result = run_module(ceph_filesystem, filesystems=[FILES], wait=0)
    assert (result["failed"], result["msg"]) == (True, f"filesystem files: {why}")


def test_one_broken_filesystem_does_not_hold_up_the_others(run_module, ceph):
    ceph.answers["fs new"] = CephError(errno.EINVAL, "pool is in use")
    wanted = [{**FILES, "name": "bad"}, {**FILES, "max_mds": 2}]
    result = run_module(ceph_filesystem, filesystems=wanted, wait=0)
    assert "filesystem bad: pool is in use" in result["msg"]
    assert ("fs set", {"fs_name": "files", "var": "max_mds", "val": "2"}) in write_commands(ceph)


def test_check_mode_only_names_the_commands(run_module, ceph):
    result = run_module(ceph_filesystem, check=True, filesystems=[{**FILES, "max_mds": 2}])
    assert result["commands"] == ["fs set fs_name=files var=max_mds val=2"]
    assert write_commands(ceph) == []


FILESYSTEM_TO_REMOVE = {"name": "files", "pools": ["files-metadata", "files-data0"]}


@pytest.fixture
def add_subvolumes(ceph):
    """Return a function that gives the filesystem a group with the named subvolumes."""

    def add(*names):
        ceph.answers["fs subvolumegroup ls"] = [{"name": "csi"}, {"name": "_index"}]
        subvolumes = [{"name": name} for name in names]
        ceph.answers["fs subvolume ls"] = lambda **arguments: (
            subvolumes if "group_name" in arguments else []
        )
        ceph.answers["osd crush rule dump"] = []
        for command in ("fs fail", "fs rm", "osd pool delete", "osd crush rule rm"):
            ceph.answers[command] = ""
        ceph.answers["osd erasure-code-profile rm"] = ""

    return add


def test_a_filesystem_with_subvolumes_stays_and_they_are_named(run_module, ceph, add_subvolumes):
    add_subvolumes("csi-vol-1", "csi-vol-2")
    result = run_module(ceph_filesystem, removed=[FILESYSTEM_TO_REMOVE])
    assert result["msg"] == (
        "filesystem files: it is not empty: 2 subvolumes in group csi (csi-vol-1 csi-vol-2)"
    )
    assert result["commands"] == []


def test_an_empty_filesystem_goes_before_its_pools(run_module, ceph, add_subvolumes):
    add_subvolumes()
    commands = run_module(ceph_filesystem, removed=[FILESYSTEM_TO_REMOVE])["commands"]
    assert [
        command.split(" yes")[0] for command in commands if command.startswith(("fs ", "osd pool "))
    ] == [
        "fs fail fs_name=files",
        "fs rm fs_name=files",
        "osd pool delete pool=files-metadata pool2=files-metadata",
        "osd pool delete pool=files-data0 pool2=files-data0",
    ]


def test_without_an_mds_nobody_knows_what_is_in_it(run_module, ceph, add_subvolumes):
    """Without an active MDS, a filesystem is removed only if no MDS has ever served it."""
    add_subvolumes()
    ceph.answers["fs dump"] = {"filesystems": [fs_map(info={})]}
    result = run_module(ceph_filesystem, removed=[FILESYSTEM_TO_REMOVE], wait=0)
    assert "no MDS is active" in result["msg"]
    ceph.answers["fs dump"] = {"filesystems": [fs_map(info={}, **{"in": []})]}  # never served
    assert run_module(ceph_filesystem, removed=[FILESYSTEM_TO_REMOVE])["changed"]


def test_a_filesystem_that_was_taken_down_may_still_have_volumes(run_module, ceph, add_subvolumes):
    """A filesystem that is down must not be removed, because it may still have subvolumes.

    The test simulates the state after `ceph fs set files down true`.
    """
    add_subvolumes()
    down = fs_map(info={}, stopped=[0], **{"in": []})
    ceph.answers["fs dump"] = {"filesystems": [down]}
    result = run_module(ceph_filesystem, removed=[FILESYSTEM_TO_REMOVE], wait=0)
    assert "no MDS is active" in result["msg"]
    assert [name for name, _ in ceph.changes() if name in ("fs rm", "osd pool delete")] == []


def test_a_filesystem_that_is_to_stay_is_only_asked_for_its_subvolumes(
    run_module, ceph, add_subvolumes
):
    add_subvolumes()
    preserved = {"name": "files", "preserve": True}
    assert run_module(ceph_filesystem, removed=[preserved])["commands"] == []
    add_subvolumes("csi-vol-1")
    assert "it is not empty: 1 subvolume" in run_module(ceph_filesystem, removed=[preserved])["msg"]
    ceph.answers["fs dump"] = {"filesystems": [fs_map(info={})]}  # nobody is served any more
    assert run_module(ceph_filesystem, removed=[preserved])["changed"] is False


def test_a_filesystem_is_made_although_the_mgr_cannot_load_volumes(run_module, ceph):
    ceph.answers["mgr dump"] = {"available_modules": [{"name": "volumes", "can_run": False}]}
    run_module(ceph_filesystem, filesystems=[FILES])
    assert "fs subvolumegroup create" not in dict(ceph.sent)


def test_an_existing_group_csi_keeps_its_owner(run_module, ceph, add_subvolumes):
    add_subvolumes()
    run_module(ceph_filesystem, filesystems=[FILES])
    assert "fs subvolumegroup create" not in dict(ceph.sent)


@pytest.mark.parametrize("check", [False, True])
def test_the_creation_of_the_group_csi_is_reported(run_module, ceph, check):
    ceph.answers["fs subvolumegroup ls"] = []

    result = run_module(ceph_filesystem, check=check, filesystems=[FILES])

    assert result["changed"] is True
    assert result["commands"] == ["fs subvolumegroup create vol_name=files group_name=csi"]
    assert ("fs subvolumegroup create" in dict(ceph.sent)) is not check
