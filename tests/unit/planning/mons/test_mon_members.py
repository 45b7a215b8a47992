"""Test how the host of each monmap member is found.

`HEALTHY` has mon.a to mon.c on store-a to store-c, at 192.0.2.1 to 192.0.2.3. Port 0 means that the
mon does not use that protocol.
"""

from dataclasses import replace

from orchestrator.model.facts import DaemonType, MonmapEntry, MonMember
from orchestrator.model.mons.endpoints import Ports
from orchestrator.planning.mons import mon_members
from tests.fakes import facts

HEALTHY = facts.healthy_cluster()


def host_by_member(seen):
    """Return the host of each monmap member, or None if it is unknown."""
    return {mon.name: mon.host for mon in mon_members.members(seen)}


def test_the_host_of_a_member_is_found_by_its_address():
    assert host_by_member(HEALTHY) == {"a": "store-a", "b": "store-b", "c": "store-c"}


def test_data_with_the_same_name_on_another_host_is_not_the_member():
    left = facts.host("store-d", daemons=(facts.mon("b"),))

    assert host_by_member(facts.with_changes(HEALTHY, left))["b"] == "store-b"


def test_a_member_on_a_silent_host_is_not_searched_on_other_hosts():
    silent = replace(facts.unreachable_host("store-b"), address="192.0.2.2")
    left = facts.host("store-d", daemons=(facts.mon("b"),))

    assert host_by_member(facts.with_changes(HEALTHY, silent, left))["b"] is None


def test_a_mon_behind_a_translated_address_is_found_by_its_data():
    inside = replace(HEALTHY.hosts["store-b"], addresses=("10.0.0.2/24",))

    assert host_by_member(facts.with_changes(HEALTHY, inside))["b"] == "store-b"


def test_an_address_that_two_hosts_have_identifies_neither():
    twin = facts.host("store-d", addresses=("192.0.2.2/24",))

    assert host_by_member(facts.with_changes(HEALTHY, twin))["b"] == "store-b"
    bare = replace(HEALTHY.hosts["store-b"], daemons=())
    assert host_by_member(facts.with_changes(HEALTHY, bare, twin))["b"] is None


def test_ports_come_from_the_monmap_or_from_the_newest_store():
    member = MonMember(name="a", rank=0, addrs=("v2:192.0.2.1:3301/0",))
    cluster_facts = facts.with_changes(HEALTHY, cluster=facts.ceph_state(mons=(member,)))
    assert mon_members.members(cluster_facts)[0].ports == Ports(v2=3301, v1=0)

    entry = MonmapEntry(name="a", addr="192.0.2.1", addrs=("v2:192.0.2.1:3301/0",))
    old = facts.with_daemon_fields(
        HEALTHY, "store-a", DaemonType.MON, monmap=(entry,), monmap_epoch=9
    )
    assert mon_members.members(replace(old, cluster=None))[0].ports == Ports(v2=3301, v1=0)
