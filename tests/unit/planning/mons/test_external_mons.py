"""The mons of `mon.externalMonIDs` are in the monmap, and on none of our hosts."""

from dataclasses import replace

import pytest

from orchestrator.model.facts import DaemonType, MonMember
from tests.fakes import facts
from tests.fakes.plans import plan_for

HEALTHY = facts.healthy_cluster()


def with_external_mons(in_quorum, *names):
    cluster = HEALTHY.cluster
    members = [
        MonMember(name=name, rank=3 + number, addrs=facts.addrs(f"198.51.100.{number + 1}"))
        for number, name in enumerate(names)
    ]
    quorum = (*cluster.quorum_names, *names * in_quorum)
    return replace(
        HEALTHY, cluster=replace(cluster, mons=(*cluster.mons, *members), quorum_names=quorum)
    )


def plan(seen, *names, **more):
    mon = {"count": 3, "externalMonIDs": names}
    return plan_for(facts.make_spec(mgr={"count": 2}, mon=mon, **more), seen)


@pytest.mark.parametrize("in_quorum", [True, False])
def test_it_is_neither_removed_nor_replaced_and_is_published_while_in_quorum(in_quorum):
    planned = plan(with_external_mons(in_quorum, "far"), "far")

    assert not {change.action for change in planned.changes} & {"remove", "create"}
    assert ("198.51.100.1" in str(planned.layout.mons)) == in_quorum


@pytest.mark.parametrize("in_quorum", [True, False])
def test_our_mons_restart_only_if_the_quorum_holds_with_the_external_ones(in_quorum):
    limits = {"mon": {"limits": {"memory": "8Gi"}}}
    planned = plan(with_external_mons(in_quorum, "x", "y"), "x", "y", resources=limits)

    stopped = [change.stops for change in planned.changes if change.subject.noun is DaemonType.MON]
    assert any(stopped) == in_quorum


def test_a_manifest_that_calls_each_mon_external_is_refused():
    planned = plan(HEALTHY, "a", "b", "c")

    assert planned.steps == ()
    assert ["names every mon (a, b, c)" in why.message for why in planned.blocked] == [True]


@pytest.mark.parametrize(("name", "is_noted"), [("far", False), ("fra", True), ("mon.far", True)])
def test_an_id_that_ceph_does_not_have_gets_a_note(name, is_noted):
    planned = plan(with_external_mons(1, "far"), name)

    assert ("ExternalMonUnknown" in {note.code for note in planned.notices}) == is_noted
