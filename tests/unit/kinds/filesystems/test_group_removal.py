"""Test what is removed when a CephFilesystemSubVolumeGroup is deleted."""

from dataclasses import replace

from orchestrator.kinds.filesystems import group_removal
from tests.unit.kinds.filesystems.test_filesystem_planning import room, served
from tests.unit.kinds.filesystems.test_group_planning import group

MADE = {"CephFilesystemSubVolumeGroup/files/team-a": "5e-0"}


def test_a_group_that_was_made_goes():
    plan = group_removal.plan(group(), served(made=MADE))
    assert [one.subject for one in plan.changes] == ["group team-a of filesystem files"]
    entry = {"name": "team-a", "filesystem": "files"}
    assert plan.roles == {"subvolume_groups": {"subvolume_groups_removed": [entry]}}


def test_without_the_group_or_its_filesystem_nothing_is_left():
    for found in (served(made={}), room(made=MADE)):
        assert group_removal.plan(group(), found).changes == ()


def test_an_unknown_group_is_not_taken_for_gone():
    plan = group_removal.plan(group(), served(made=None))
    assert [one.code for one in plan.blocked] == ["SubVolumeGroupsUnknown"]


def test_force_deletion_is_named_as_having_no_effect():
    forced = replace(group(), annotations={"rook.io/force-deletion": "true"})
    (change,) = group_removal.plan(forced, served(made=MADE)).changes
    assert "rook.io/force-deletion has no effect" in change.reason
