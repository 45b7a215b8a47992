"""Test what is removed when a CephFilesystemSubVolumeGroup is deleted.

`make_subvolume_group()` is the group `team-a` of the filesystem `files`. `facts_with_filesystem()`
returns facts with that filesystem, and `mds_host_facts()` facts without it. Their `made` has our
markers in the mons of what we created, here `<hash of the settings>-<filesystem id>`. None means
that they are unknown.
"""

from dataclasses import replace

from orchestrator.kinds.filesystems import group_removal
from tests.unit.kinds.filesystems.test_filesystem_planning import (
    facts_with_filesystem,
    mds_host_facts,
)
from tests.unit.kinds.filesystems.test_group_planning import make_subvolume_group

GROUP_MARKERS = {"CephFilesystemSubVolumeGroup/files/team-a": "5e-0"}


def test_a_group_that_was_made_goes():
    plan = group_removal.plan(make_subvolume_group(), facts_with_filesystem(made=GROUP_MARKERS))
    assert [change.subject for change in plan.changes] == ["group team-a of filesystem files"]
    entry = {"name": "team-a", "filesystem": "files"}
    assert plan.roles == {"subvolume_groups": {"subvolume_groups_removed": [entry]}}


def test_without_the_group_or_its_filesystem_nothing_is_left():
    for cluster_facts in (facts_with_filesystem(made={}), mds_host_facts(made=GROUP_MARKERS)):
        assert group_removal.plan(make_subvolume_group(), cluster_facts).changes == ()


def test_an_unknown_group_is_not_taken_for_gone():
    plan = group_removal.plan(make_subvolume_group(), facts_with_filesystem(made=None))
    assert [reason.code for reason in plan.blocked] == ["SubVolumeGroupsUnknown"]


def test_force_deletion_is_named_as_having_no_effect():
    forced = replace(make_subvolume_group(), annotations={"rook.io/force-deletion": "true"})
    (change,) = group_removal.plan(forced, facts_with_filesystem(made=GROUP_MARKERS)).changes
    assert "rook.io/force-deletion has no effect" in change.reason
