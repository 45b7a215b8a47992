"""Test one machine that has two names in the inventory, one for each of its networks."""

from dataclasses import replace

import pytest

from orchestrator import planning
from orchestrator.model.facts import Facts
from orchestrator.planning.hosts import same_machine
from tests.fakes import facts
from tests.fakes.plans import plan_for

USE_ALL_DEVICES = {"useAllNodes": True, "useAllDevices": True}


def two_names_of_one_machine(number, **values):
    """Return two hosts for one machine: under its short name, and under its full name."""
    known = {"hostname": f"pm{number}", "fqdn": f"pm{number}.example.com"}
    own = {"addresses": (f"192.0.2.{number}/24",), "devices": (facts.disk("vdb"),), **known}
    return [facts.host(name, **{**own, **values}) for name in known.values()]


def inventory(*hosts, **values):
    """Return the facts of these hosts."""
    return Facts(hosts=facts.hosts_by_name(*hosts), **values)


@pytest.mark.parametrize("address", ["", "192.0.2.1"])
def test_no_new_cluster_is_created_on_one_machine_with_two_names(address):
    cluster_facts = inventory(
        *two_names_of_one_machine(1, address=address), *two_names_of_one_machine(2)
    )

    plan = plan_for(facts.make_spec(storage=USE_ALL_DEVICES), cluster_facts)

    assert not plan.steps
    assert [reason.code for reason in plan.blocked] == ["SameMachine"] * 2
    assert plan.blocked[1].message == (
        "pm2 and pm2.example.com are one machine; keep one of them in the inventory"
    )


@pytest.mark.parametrize(
    "other", [{"boot_id": "b"}, {"addresses": ("192.0.2.9/24",)}, {"hostname": "pm9"}]
)
def test_machines_with_any_difference_are_two(other):
    first, second = two_names_of_one_machine(1, boot_id="a")

    assert same_machine.find_duplicates(inventory(first, replace(second, **other))) == ()


def test_in_an_existing_cluster_the_first_name_stands_for_both():
    cluster_facts = facts.healthy_cluster()
    first = replace(cluster_facts.hosts["store-a"], groups=("osds",))
    again = replace(first, name="store-a.example.com", groups=("mons", "wan"))
    members = [
        replace(cluster_facts.hosts[name], groups=("mons", "osds"))
        for name in ("store-b", "store-c")
    ]

    plan = plan_for(
        facts.make_spec(mgr={"count": 2}), facts.with_changes(cluster_facts, first, again, *members)
    )

    assert (plan.steps, plan.blocked) == ((), ())
    assert [reason.code for reason in plan.notices] == ["SameMachine"]


def test_its_disk_is_listed_once():
    survey, skipped_host_reasons = planning.survey(
        facts.make_spec(storage=USE_ALL_DEVICES), inventory(*two_names_of_one_machine(1))
    )

    assert [decision.host for decision in survey.devices] == ["pm1"]
    assert "SameMachine" in [reason.code for reason in skipped_host_reasons]
