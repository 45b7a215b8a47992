"""The data folder of an existing cluster cannot be changed."""

from dataclasses import replace

import pytest

from tests.fakes import facts
from tests.fakes.plans import plan_for


def facts_with_mon_folders(*folders):
    """Return healthy facts in which the mons' pods keep their data in these folders."""
    cluster_facts = facts.healthy_cluster()
    first = cluster_facts.hosts["store-a"]
    return facts.with_changes(cluster_facts, replace(first, data_dirs=folders))


def blocker_codes(cluster_facts, path, *, deleting=False):
    """Return the codes of the plan's blockers if dataDirHostPath is `path`."""
    spec = facts.make_spec(mgr={"count": 2}, dataDirHostPath=path)
    return [reason.code for reason in plan_for(spec, cluster_facts, deleting=deleting).blocked]


@pytest.mark.parametrize(
    ("folders", "path"),
    [((), "/x"), (("/var/lib/rook",), "/var/lib/rook"), (("/var/lib/rook",), "/var/lib/rook/")],
)
def test_the_present_folder_is_accepted(folders, path):
    assert blocker_codes(facts_with_mon_folders(*folders), path) == []


def test_another_folder_is_refused_and_nothing_is_done():
    spec = facts.make_spec(mgr={"count": 1}, dataDirHostPath="/other")
    plan = plan_for(spec, facts_with_mon_folders("/var/lib/rook"))
    (reason,) = plan.blocked
    assert (reason.code, plan.steps) == ("DataDirChanged", ())
    assert reason.message == (
        "spec.dataDirHostPath is /other, and mons keep their data below /var/lib/rook: it cannot "
        "be changed; write /var/lib/rook again"
    )


def test_leaving_it_out_means_rooks_folder():
    spec = facts.make_spec(mgr={"count": 2}, dataDirHostPath=None)
    assert plan_for(spec, facts_with_mon_folders("/var/lib/rook")).blocked == ()
    assert plan_for(spec, facts_with_mon_folders("/other")).blocked[0].code == "DataDirChanged"


def test_the_folder_does_not_matter_for_a_deletion():
    assert "DataDirChanged" not in blocker_codes(
        facts_with_mon_folders("/var/lib/rook"), "/other", deleting=True
    )
