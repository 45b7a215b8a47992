"""Test the plan for subvolume groups.

`mds_host_facts()` returns the facts of a cluster without a filesystem, and
`facts_with_filesystem()` those with the filesystem `files`, whose id is 0. Their `made` has our
markers in the mons of what we created; None means unknown. A group's marker is
`<hash of its settings>-<filesystem id>`, and the hash is the `record` of its module input.
`status_fields` returns the fields of a resource's status.

In a plan, `roles` and `hosts` have the Ansible variables by role and by host. `blocked` has the
reasons why something cannot be done, and `notices` has warnings.
"""

import json
from dataclasses import replace

import pytest

from orchestrator.kinds.filesystems import SUB_VOLUME_GROUP, groups
from orchestrator.kinds.filesystems.group_spec import GroupSpec
from orchestrator.model.applications.file_facts import Files, SubvolumeGroup, Tree
from orchestrator.model.facts import Filesystem
from orchestrator.model.names import ObjectKey
from orchestrator.model.objects import Child, Objects
from orchestrator.model.plan import ObjectPlan
from tests.fakes.clusters import make_ceph_cluster
from tests.unit.kinds.filesystems.test_filesystem_planning import (
    FILESYSTEM_SPEC,
    facts_with_filesystem,
    mds_host_facts,
    parse_filesystem_spec,
)

FILESYSTEM_RESOURCE = Child(
    key=ObjectKey("CephFilesystem", "rook-ceph", "files"),
    spec=parse_filesystem_spec(FILESYSTEM_SPEC),
)


def read_group(**spec):
    """Parse these fields as the spec of a subvolume group."""
    return GroupSpec.model_validate_json(json.dumps(spec))


def make_subvolume_group(**spec):
    """Return the subvolume group `team-a` of the filesystem `files`."""
    group_spec = read_group(**{"filesystemName": "files", **spec})
    key = ObjectKey("CephFilesystemSubVolumeGroup", "rook-ceph", "team-a")
    return Child(key=key, spec=group_spec)


def plan_groups(cluster_facts, *children):
    """Plan the subvolume groups among these resources against these facts."""
    return groups.plan(Objects(cluster=make_ceph_cluster(), children=children), cluster_facts)


def test_a_group_is_made_in_the_same_run_as_its_filesystem():
    plan = plan_groups(
        mds_host_facts(made={}), FILESYSTEM_RESOURCE, make_subvolume_group(quota="1Gi", name="csi")
    )
    (change,) = plan.changes
    assert change.subject == "group csi of filesystem files"
    (entry,) = plan.roles["subvolume_groups"]["subvolume_groups_wanted"]
    assert entry == {
        "filesystem": "files",
        "name": "csi",
        "size": 1024**3,
        "pool": "",
        "pinning": "distributed",
        "pinned": "1",
        "record": entry["record"],
        "ours": True,
    }


def test_a_group_that_was_made_as_described_needs_nothing():
    subvolume_group = make_subvolume_group(pinning={"export": 0})
    record = groups.module_input(subvolume_group)["record"]
    markers = {"CephFilesystemSubVolumeGroup/files/team-a": f"{record}-0"}
    assert plan_groups(facts_with_filesystem(made=markers), subvolume_group) == ObjectPlan()
    (change,) = plan_groups(
        facts_with_filesystem(made=markers), make_subvolume_group(pinning={"export": 1})
    ).changes
    assert (change.action, "the pinning" in change.reason) == ("update", True)


def test_a_group_is_made_again_in_a_filesystem_that_was_made_again():
    record = groups.module_input(make_subvolume_group())["record"]
    markers = {"CephFilesystemSubVolumeGroup/files/team-a": f"{record}-7"}
    assert [
        change.action
        for change in plan_groups(
            facts_with_filesystem(made=markers), make_subvolume_group()
        ).changes
    ] == ["create"]


def test_a_group_without_its_filesystem_waits():
    plan = plan_groups(mds_host_facts(made={}), make_subvolume_group())
    assert [reason.code for reason in plan.blocked] == ["SubVolumeGroupWaits"]
    assert plan.changes == ()


def test_the_status_has_the_values_of_rook():
    subvolume_group = replace(
        make_subvolume_group(), key=replace(make_subvolume_group().key, name="group-a")
    )
    profile = SUB_VOLUME_GROUP.csi_profile(
        replace(subvolume_group, spec=read_group(filesystemName="myfs"))
    )
    assert profile.cluster_id == "4df0bb6e1b7ddc0c1ea080cbe043dd1a"
    assert SUB_VOLUME_GROUP.status_fields(subvolume_group, mds_host_facts()) == {"info": {}}
    markers = {
        groups.record_key(subvolume_group): f"{groups.module_input(subvolume_group)['record']}-7"
    }
    applied = replace(
        mds_host_facts(),
        cluster=replace(
            mds_host_facts().cluster, made=markers, filesystems=(Filesystem(name="files", id=7),)
        ),
    )
    assert SUB_VOLUME_GROUP.status_fields(subvolume_group, applied) == {
        "info": {"pinning": "distributed=1"}
    }


def test_what_ceph_did_not_tell_is_not_taken_for_nothing():
    """If our markers could not be read, the plan must not assume that there are none."""
    plan = plan_groups(facts_with_filesystem(made=None), make_subvolume_group())
    assert [reason.code for reason in plan.blocked] == ["SubVolumeGroupsUnknown"]


def test_fields_for_kubernetes_are_named():
    """On hosts, clusterID gets a warning and changes nothing else."""
    plan = plan_groups(facts_with_filesystem(made={}), make_subvolume_group(clusterID="mine"))
    assert "spec.clusterID" in plan.notices[0].message
    assert replace(plan, notices=()) == plan_groups(
        facts_with_filesystem(made={}), make_subvolume_group()
    )


@pytest.mark.parametrize(
    ("in_ceph", "expected"),
    [
        (SubvolumeGroup(quota=1024, pins={"export": 0}), []),
        (SubvolumeGroup(quota=1024, pins={"export": -1}), [("update", False)]),
        (SubvolumeGroup(), [("update", False)]),
        (None, [("create", True)]),
    ],
)
def test_a_change_by_hand_is_put_back(in_ceph, expected):
    """`expected` has each change's action, and whether it reports lost data."""
    team = make_subvolume_group(quota="1Ki", pinning={"export": 0})
    markers = {groups.record_key(team): f"{groups.module_input(team)['record']}-0"}
    files = Files(trees={"files": Tree(groups={"team-a": in_ceph})})
    plan = plan_groups(facts_with_filesystem(made=markers, files=files), team)
    assert [(change.action, bool(change.loss)) for change in plan.changes] == expected


def test_a_pool_that_the_filesystem_lacks_changes_nothing():
    plan = plan_groups(
        facts_with_filesystem(made={}),
        FILESYSTEM_RESOURCE,
        make_subvolume_group(dataPoolName="data0"),
    )
    assert plan.changes == ()
    assert plan.blocked[0].message.endswith("Write one of files-data0")
