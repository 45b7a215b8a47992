"""Wrong capabilities (caps) are repaired in place for all managed users and daemons."""

from dataclasses import replace
from types import MappingProxyType

import pytest

from orchestrator.model.facts import AuthEntity, Service
from orchestrator.planning.config import config
from orchestrator.planning.users import caps
from tests.fakes import facts


def facts_with_users(*users):
    """Return a healthy cluster with these Ceph users, given as pairs of name and caps."""
    auth = tuple(AuthEntity(entity=entity, caps=user_caps) for entity, user_caps in users)
    return facts.with_changes(facts.healthy_cluster(), cluster=facts.ceph_state(auth=auth))


INCOMPLETE_OSD_CAPS = {"mon": "allow profile osd", "osd": "allow *"}


def test_a_missing_cap_of_an_osd_is_repaired_with_the_whole_set():
    (step,) = config.steps(facts.planner_context(facts_with_users(("osd.1", INCOMPLETE_OSD_CAPS))))

    (user,) = step.users
    assert user.entity == "osd.1"
    assert user.caps == {"mgr": "allow profile osd", "mon": "allow profile osd", "osd": "allow *"}
    assert [(change.action, change.subject, change.reason) for change in step.changes] == [
        (
            "repair",
            "user osd.1",
            "its caps differ: mgr has nothing instead of allow profile osd; its key stays",
        )
    ]


@pytest.mark.parametrize("entity", ["client.admin", "mgr.a", "osd.0"])
def test_all_our_users_and_daemons_are_checked(entity):
    kind = entity if entity == caps.ADMIN else entity.split(".")[0]

    assert list(caps.plan_repairs(facts_with_users((entity, {"mon": "allow r"}))))
    assert not list(caps.plan_repairs(facts_with_users((entity, caps.CAPS[kind]))))


def test_a_surplus_cap_is_removed():
    ((change, user),) = caps.plan_repairs(
        facts_with_users(("mgr.a", {**caps.CAPS["mgr"], "mgr": "allow *"}))
    )

    assert "mgr" not in user.caps
    assert "mgr has allow * instead of nothing" in change.reason


@pytest.mark.parametrize("entity", ["client.rbd", "mgr.z", "osd.77", "mds.a", "client.crash"])
def test_users_of_others_are_left_alone(entity):
    assert not list(caps.plan_repairs(facts_with_users((entity, {"mon": "allow r"}))))


@pytest.mark.parametrize(
    ("service", "entity", "wanted"),
    [
        ("csi", "client.csi-rbd-node", caps.CAPS["client.csi-rbd-node"]),
        ("crash", "client.crash", {"mgr": "allow rw", "mon": "allow profile crash"}),
        (
            "exporter",
            "client.ceph-exporter",
            {"mds": "allow r", "mgr": "allow r", "mon": "allow profile ceph-exporter"}
            | {"osd": "allow r"},
        ),
    ],
)
def test_the_user_of_a_service_is_ours_if_a_host_runs_the_service(service, entity, wanted):
    wrong = AuthEntity(entity=entity, caps={"mon": "allow r"})
    collector = Service(name=service, installed=True, active="active", enabled=True, record="r")
    cluster_facts = facts.with_changes(
        facts.healthy_cluster(), cluster=facts.ceph_state(auth=(wrong,))
    )
    hosts = dict(cluster_facts.hosts)
    hosts["store-b"] = replace(hosts["store-b"], services=(collector,))

    ((_, user),) = caps.plan_repairs(replace(cluster_facts, hosts=MappingProxyType(hosts)))

    assert (user.entity, user.caps) == (entity, wanted)


def test_cephs_two_ways_to_write_a_profile_are_equal():
    short_form = {"mds": "allow *", "mon": "profile mgr", "osd": "allow *"}

    assert not list(caps.plan_repairs(facts_with_users(("mgr.a", short_form))))


@pytest.mark.parametrize(
    ("current_caps", "count"),
    [
        ({"mgr": "profile crash", "mon": "profile crash"}, 0),
        ({"mgr": "allow rw", "mon": "profile crash", "osd": "allow r"}, 0),
        ({"mon": "profile crash"}, 1),
    ],
    ids=["ceph's manual", "more of a person", "too little"],
)
def test_caps_that_somebody_gave_the_crash_collector_stay_or_the_first_plan_names_them(
    current_caps, count
):
    steps = list(
        config.steps(facts.planner_context(facts_with_users(("client.crash", current_caps))))
    )

    assert [change.subject for step in steps for change in step.changes] == [
        "user client.crash"
    ] * count


def test_nothing_is_repaired_while_the_cluster_is_unknown():
    assert not list(caps.plan_repairs(facts.with_changes(facts.healthy_cluster(), cluster=None)))
