"""Each change and reason names its resource, so that one plan gives the status of all.

`manifest_files(2)` returns manifests with two resources of each kind, whose names end in n0 and n1.
A line of a plan is a change or a reason. Its `object` is the resource, and its `subject` the thing
in Ceph. The last item of a subject's `lineage` is the outermost thing that it belongs to. SHARED
things have no one resource.
"""

from dataclasses import replace

import pytest

from orchestrator.kinds import all_resources
from orchestrator.kinds.table import CHILDREN
from orchestrator.model.manifest import Platform, parse_files
from orchestrator.model.objects import Objects
from orchestrator.model.subjects import Subject
from tests.unit.kinds.test_growth import facts_with_objects, manifest_files

SHARED = {"pool .nfs", "mgr module nfs", "pool .rgw.root"}


def two_of_each_kind(platform):
    """Return the parsed resources, two of each kind."""
    manifest = parse_files(manifest_files(2), source="all", kinds=CHILDREN, platform=platform)
    return Objects(cluster=manifest.cluster, children=manifest.children)


def own_plans(wanted, facts):
    """Return the plan of each resource, by the resource's key."""
    return all_resources.by_object(all_resources.plan_each_kind(wanted, facts), wanted)


@pytest.mark.parametrize("platform", Platform)
@pytest.mark.parametrize("existing", [0, 2])
def test_every_kind_names_the_resource_of_each_line(platform, existing):
    facts = facts_with_objects(existing, pods=platform is Platform.KUBERNETES)
    plans = all_resources.plan_each_kind(two_of_each_kind(platform), facts)
    for kind, plan in zip(CHILDREN, plans, strict=True):
        assert all(isinstance(change.subject, Subject) for change in plan.changes)
        changes_and_reasons = (*plan.changes, *plan.postponed, *plan.blocked, *plan.notices)
        for line in changes_and_reasons:
            if line.subject and line.subject.lineage[-1] in SHARED:
                continue
            assert line.object, line
            assert line.object.kind == kind.name
            if line.object.name.endswith("n0"):
                assert "n1" not in (line.subject or "")


def test_what_holds_up_several_resources_is_told_to_each():
    wanted, facts = two_of_each_kind(Platform.HOSTS), facts_with_objects(0, pods=False)
    plans_by_resource = own_plans(wanted, replace(facts, cluster=replace(facts.cluster, osds=())))
    for kind in ("CephBlockPool", "CephFilesystem", "CephObjectStore"):
        for child in wanted.of(kind):
            assert "PoolsWait" in {reason.code for reason in plans_by_resource[child.key].blocked}


def test_two_resources_for_one_pool_both_wait_for_it():
    wanted = two_of_each_kind(Platform.HOSTS)
    first, second = wanted.of("CephBlockPool")
    twin = replace(second, spec=second.spec.model_copy(update={"name": "n0"}))
    plans_by_resource = own_plans(
        replace(wanted, children=(first, twin)), facts_with_objects(0, pods=False)
    )
    assert [plan.changes[0].subject for plan in plans_by_resource.values()] == [
        "pool n0",
        "pool n0",
    ]
