"""Test the first plan for an adopted cluster, its options, and undoing the adoption.

Letters such as "abc" name the hosts store-a to store-c. An option is "moved" if we took it from
ceph.conf into the mons' config database. A "release" undoes the adoption. A plan is `converged` if
nothing is left to do.
"""

from dataclasses import replace

import pytest

from orchestrator.model.adoption import HostAdoption
from orchestrator.model.facts import Setting, Unfinished
from orchestrator.reconcile import planner
from tests.fakes import facts
from tests.fakes.foreign import (
    ADMIN_USER,
    MGR_USERS,
    facts_after_adoption,
    facts_before_adoption,
    with_conf_line,
    with_host_fields,
    with_running_option,
)
from tests.fakes.plans import plan_for

NAME = "osd_max_scrubs"
ADOPTION_WITH_MOVED_OPTION = HostAdoption(recorded=True, moved={"osd": {NAME: "2"}})


def plan_with_option(cluster_facts, value=""):
    """Return the plan for a manifest that sets the option `NAME` to `value`, if one is given."""
    options = {"osd": {NAME: value}} if value else {}
    return plan_for(facts.make_spec(mgr={"count": 2}, cephConfig=options), cluster_facts)


def facts_with_stored_option(value):
    """Return the facts of an adopted cluster whose mons store `value` for the option `NAME`."""
    return facts_after_adoption(config=(Setting(section="osd", name=NAME, value=value),))


def plan_release(cluster_facts):
    """Return the plan that undoes the adoption."""
    return plan_for(
        facts.make_spec(mgr={"count": 2}),
        cluster_facts,
        memory=planner.Memory(mode=planner.Release()),
    )


def test_hosts_with_daemons_are_recorded_first_and_only_once():
    client = facts.host("store-d", conf=facts_before_adoption().hosts["store-a"].conf)
    first = plan_with_option(facts.with_changes(facts_before_adoption(), client)).first
    assert [host.host for host in first.hosts] == ["store-a", "store-b", "store-c"]
    assert first.record["caps"] == {
        "client.admin": [{"mon": "allow *", "mds": "allow"}],
        "mgr.": [MGR_USERS[0].caps],
    }
    assert plan_with_option(facts_after_adoption()).converged


def test_a_mon_whose_host_was_forgotten_is_not_replaced_at_the_first_contact():
    planned = plan_with_option(
        with_host_fields(
            facts_before_adoption(), "c", daemons=(), devices=(), addresses=("192.0.2.9/24",)
        )
    )
    assert (planned.steps, planned.blocked[-1].code) == ((), "DaemonsNotFound")


@pytest.mark.parametrize("unknown", [{"auth": ()}, {"intents": None}])
def test_nothing_is_adopted_without_the_answers_for_its_record(unknown):
    planned = plan_with_option(facts_before_adoption(**unknown))
    assert (planned.steps, planned.blocked[-1].code) == ((), "CephUnanswered")


def test_a_moved_option_that_leaves_the_manifest_is_named_until_the_restart():
    cluster_facts = with_host_fields(
        with_running_option(facts_after_adoption(), "a", NAME, "2"),
        "a",
        adoption=ADOPTION_WITH_MOVED_OPTION,
    )
    assert ("OverruledInDaemon", "store-a") in [
        (reason.code, reason.host) for reason in plan_with_option(cluster_facts).notices
    ]


def test_caps_that_change_after_the_adoption_are_repaired():
    cluster_facts = facts_after_adoption(
        auth=(replace(ADMIN_USER, caps={"mon": "allow r"}), *MGR_USERS)
    )
    assert [change.subject for change in plan_with_option(cluster_facts).changes] == [
        "user client.admin"
    ]


def test_a_line_leaves_the_file_after_the_mons_have_its_value():
    setting, moving = plan_with_option(
        with_conf_line(facts_after_adoption(), "abc", "osd", NAME, "2"), "2"
    ).steps
    assert setting.settings == moving.settings
    assert [host.options for host in moving.hosts] == [{"osd": {NAME: "2"}}] * 3


def test_a_cluster_that_was_not_adopted_keeps_its_lines():
    assert (
        len(
            plan_with_option(
                with_conf_line(facts.healthy_cluster(), "abc", "osd", NAME, "2"), "2"
            ).steps
        )
        == 1
    )


def test_a_line_with_another_value_stays_and_blocks():
    planned = plan_with_option(
        with_conf_line(facts_with_stored_option("4"), "abc", "osd", NAME, "2"), "4"
    )
    assert (planned.steps, [reason.code for reason in planned.blocked]) == ((), ["OverruledByFile"])


def test_a_line_that_was_removed_by_hand_blocks_until_the_daemon_restarts():
    (reason,) = plan_with_option(
        with_running_option(facts_with_stored_option("4"), "ab", NAME, "2"), "4"
    ).blocked
    assert reason.message.startswith(
        "osd.0, osd.1: osd_max_scrubs is 2 instead of the manifest's 4"
    )


def test_a_daemon_that_remembers_a_moved_line_is_told_the_new_value():
    planned = plan_with_option(
        with_host_fields(
            with_running_option(facts_with_stored_option("4"), "a", NAME, "2"),
            "a",
            adoption=ADOPTION_WITH_MOVED_OPTION,
        ),
        "4",
    )
    assert [host.running for host in planned.first.hosts] == [{"osd.0": {NAME: "4"}}]
    assert planned.blocked == ()


@pytest.mark.parametrize(("value", "returning"), [("2", {NAME: "2"}), ("4", {})])
def test_a_moved_option_returns_unless_it_has_changed(value, returning):
    (step,) = plan_release(
        with_host_fields(facts_with_stored_option(value), "a", adoption=ADOPTION_WITH_MOVED_OPTION)
    ).steps
    assert (step.hosts[0].options, step.mons_changed) == ({"osd": returning}, False)


def test_a_release_keeps_the_addresses_of_mons_that_have_changed():
    assert plan_release(
        facts_after_adoption(mons=facts.ceph_state().mons[:1], quorum_names=("a",))
    ).first.mons_changed


def test_an_interrupted_release_continues_and_a_finished_one_does_nothing():
    half = replace(facts_before_adoption(), cluster=facts_after_adoption().cluster)
    assert [change.subject for change in plan_release(half).changes] == ["records in the cluster"]
    assert plan_release(facts_before_adoption()).converged


@pytest.mark.parametrize(
    ("code", "seen"),
    [
        ("NotAdopted", replace(facts.healthy_cluster(), cluster=facts_before_adoption().cluster)),
        ("ReleaseWaits", facts_before_adoption(intents={"osd/1/x": {"goal": "drain"}})),
        (
            "HostUnreachable",
            facts.with_changes(facts_after_adoption(), facts.unreachable_host("store-c")),
        ),
        (
            "ReleaseWaits",
            with_host_fields(facts_after_adoption(), "a", unfinished=(Unfinished(by_id="/dev/x"),)),
        ),
    ],
)
def test_a_release_is_refused_as_a_whole(code, seen):
    planned = plan_release(seen)
    assert (planned.steps, planned.blocked[-1].code) == ((), code)
