"""The module creates subvolume groups and sets their limits.

It records a group in the cluster only after the group exists.

In the record `r-3`, r is the hash of the group's settings and 3 the filesystem's id. `new-3` marks
a creation that has not ended, and `taken-` a group that somebody else created.
"""

import errno

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
    CephError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster import (
    managed_resources,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_subvolume_group

TEAM = {"name": "team-a", "filesystem": "files"}
PLACE = {"vol_name": "files", "group_name": "team-a", "target": "mgr"}
INFO, DUMP = "fs subvolumegroup info", "fs dump"
LIST_SUBVOLUMES = "fs subvolume ls"


@pytest.fixture(autouse=True)
def written_records(ceph, monkeypatch) -> list[str]:
    """Return a list that collects the records that the module writes to the cluster."""
    ceph.answers[DUMP] = {"filesystems": [{"id": 3, "mdsmap": {"fs_name": "files"}}]}
    ceph.answers[INFO] = CephError(errno.ENOENT, "no such group")
    records: list[str] = []
    monkeypatch.setattr(
        managed_resources, "write_record", lambda _client, *words: records.append(words[-1])
    )
    return records


def write_commands(ceph):
    """Return the commands that changed something, as (prefix, arguments)."""
    return [
        command for command in ceph.changes() if command[0] not in (INFO, DUMP, LIST_SUBVOLUMES)
    ]


def test_a_new_group_is_made_and_spread(run_module, ceph, written_records):
    """A new group gets a distributed pin, which spreads its subvolumes over the MDS ranks."""
    run_module(
        ceph_subvolume_group, groups=[{**TEAM, "size": 5, "pool": "files-wide", "record": "r"}]
    )
    assert write_commands(ceph) == [
        ("fs subvolumegroup create", {**PLACE, "size": 5, "pool_layout": "files-wide"}),
        ("fs subvolumegroup pin", {**PLACE, "pin_type": "distributed", "pin_setting": "1"}),
    ]
    assert written_records == ["new-3", "r-3"]


@pytest.mark.parametrize(
    ("present", "size", "resized"),
    [(5, 5, False), (5, 7, True), ("infinite", 7, True), (5, 0, False)],
    ids=["same", "other", "first", "none"],
)
def test_a_quota_that_differs_is_set_and_never_below_the_data(
    run_module, ceph, present, size, resized
):
    ceph.answers[INFO] = {"bytes_quota": present}
    run_module(ceph_subvolume_group, groups=[{**TEAM, "size": size}])
    resize = ("fs subvolumegroup resize", {**PLACE, "new_size": str(size), "no_shrink": True})
    assert (resize in write_commands(ceph)) is resized


def test_a_group_that_ceph_refuses_is_named_and_not_noted_as_complete(
    run_module, ceph, written_records
):
    ceph.answers["fs subvolumegroup create"] = CephError(errno.EINVAL, "no such pool")
    result = run_module(ceph_subvolume_group, groups=[{**TEAM, "record": "r"}])
    assert result["msg"] == "group team-a of filesystem files: no such pool"
    assert written_records == ["new-3"]


def test_check_mode_changes_nothing(run_module, ceph, written_records):
    result = run_module(ceph_subvolume_group, check=True, groups=[{**TEAM, "record": "r"}])
    assert len(result["commands"]) == 2
    assert (write_commands(ceph), written_records) == ([], [])


def test_a_removed_group_goes_with_our_record(run_module, ceph):
    ceph.answers.update({INFO: {"bytes_quota": 5}, LIST_SUBVOLUMES: []})
    assert run_module(ceph_subvolume_group, check=True, removed=[TEAM])["changed"]
    assert write_commands(ceph) == []
    assert run_module(ceph_subvolume_group, removed=[TEAM])["changed"]
    key = f"{managed_resources.PREFIX}CephFilesystemSubVolumeGroup/files/team-a"
    assert write_commands(ceph) == [
        ("fs subvolumegroup rm", PLACE),
        ("config-key rm", {"key": key}),
    ]


def test_a_group_with_subvolumes_stays_and_they_are_named(run_module, ceph):
    ceph.answers.update({INFO: {"bytes_quota": 5}, LIST_SUBVOLUMES: [{"name": "a"}, {"name": "b"}]})
    result = run_module(ceph_subvolume_group, removed=[TEAM])
    why = "it is not empty: subvolumes: a b"
    assert (result["msg"], write_commands(ceph)) == (f"group team-a of filesystem files: {why}", [])


@pytest.mark.parametrize("filesystem", ["files", "other"])
def test_a_group_that_is_gone_needs_no_command(run_module, ceph, filesystem):
    result = run_module(ceph_subvolume_group, removed=[{**TEAM, "filesystem": filesystem}])
    assert result["changed"] is False


def test_a_group_of_others_is_taken_over_only_if_it_agrees(run_module, ceph, written_records):
    ceph.answers[INFO] = {"bytes_quota": 5}
    result = run_module(ceph_subvolume_group, groups=[{**TEAM, "size": 7, "record": "r"}])
    assert "a quota of 7 bytes instead of 5" in result["msg"]
    assert (write_commands(ceph), written_records) == ([], [])
    run_module(ceph_subvolume_group, groups=[{**TEAM, "size": 5, "record": "r"}])
    assert ([prefix for prefix, _ in write_commands(ceph)], written_records) == (
        ["fs subvolumegroup pin"],
        ["taken-r-3"],
    )


def test_check_mode_shows_how_a_group_of_somebody_else_differs(run_module, ceph):
    ceph.answers[INFO] = {"bytes_quota": 5}
    result = run_module(
        ceph_subvolume_group, check=True, groups=[{**TEAM, "size": 9, "record": "r"}]
    )
    assert "was not created here" in result["msg"]


def test_another_pool_leaves_owner_and_mode(run_module, ceph):
    ceph.answers[INFO] = {"data_pool": "old", "uid": 7, "gid": 8, "mode": 0o42770}
    run_module(ceph_subvolume_group, groups=[{**TEAM, "pool": "new"}])
    assert write_commands(ceph)[-1][1] == {
        **PLACE,
        "pool_layout": "new",
        "uid": 7,
        "gid": 8,
        "mode": "2770",
    }
