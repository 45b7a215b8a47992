"""Test the choice of hosts with tables of cases, like the tests of cephadm's scheduler.

In the tables, a host is the last letter of its name: "ac" means store-a and store-c.
"""

import pytest

from orchestrator.model.facts import DaemonType, Facts
from orchestrator.planning.placement import host_choice
from tests.fakes import facts

HOSTS = ("store-a", "store-b", "store-c")


def three_hosts(**groups):
    """Return the facts of three hosts. `b=["mons"]` puts store-b into that inventory group."""
    hosts = [facts.host(name, groups=tuple(groups.get(name[-1], ()))) for name in HOSTS]
    return Facts(hosts=facts.hosts_by_name(*hosts))


@pytest.mark.parametrize(
    ("groups", "kind", "expected"),
    [
        ({}, DaemonType.MON, "abc"),
        ({"b": ["mons"]}, DaemonType.MON, "b"),
        ({"b": ["mons"]}, DaemonType.MGR, "abc"),
        ({"a": ["mgrs"], "c": ["mgrs", "osds"]}, DaemonType.MGR, "ac"),
        ({"a": ["mgrs"], "c": ["mgrs", "osds"]}, DaemonType.OSD, "c"),
        ({"a": ["storage"]}, DaemonType.OSD, "abc"),
    ],
)
def test_a_group_restricts_its_daemons_to_its_members(groups, kind, expected):
    eligible = host_choice.eligible_hosts(three_hosts(**groups), kind)

    assert "".join(host.name[-1] for host in eligible) == expected


def test_a_silent_host_is_eligible_but_never_chosen():
    cluster_facts = facts.with_changes(three_hosts(), facts.unreachable_host("store-a"))

    eligible = host_choice.eligible_hosts(cluster_facts, DaemonType.MON)

    assert len(eligible) == 3
    places = host_choice.choose(3, eligible, load=lambda _: 0, per_host=1)
    assert [host.name for host in places] == ["store-b", "store-c"]


@pytest.mark.parametrize(
    ("count", "loads", "per_host", "expected"),
    [
        (1, {}, 1, "a"),
        (2, {}, 1, "ab"),
        (5, {}, 1, "abc"),
        (5, {}, None, "abcab"),
        (2, {"a": 1}, 1, "bc"),
        (3, {"a": 1}, 1, "bc"),
        (3, {"a": 2, "b": 1}, None, "cbc"),
        (0, {}, 1, ""),
        (-1, {}, 1, ""),
    ],
)
def test_the_next_daemon_goes_to_the_emptiest_host_in_inventory_order(
    count, loads, per_host, expected
):
    hosts = [facts.host(name) for name in HOSTS]

    places = host_choice.choose(
        count, hosts, load=lambda host: loads.get(host.name[-1], 0), per_host=per_host
    )

    assert "".join(host.name[-1] for host in places) == expected


@pytest.mark.parametrize(
    ("count", "taken", "expected"),
    [
        (3, [], ("a", "b", "c")),
        (1, ["a", "c"], ("d",)),
        (2, ["y"], ("z", "aa")),
        (1, ["store-1"], ("a",)),
        (1, ["store", "alpha"], ("a",)),
        (1, ["A"], ("a",)),
        (0, ["a"], ()),
    ],
)
def test_new_ids_follow_the_highest_letter(count, taken, expected):
    assert host_choice.next_daemon_ids(count, taken) == expected
