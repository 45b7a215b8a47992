"""Test why a mon is replaced.

`HEALTHY` has mon.a to mon.c on store-a to store-c, at 192.0.2.1 to 192.0.2.3. The default timeout
is 600 s.
"""

from dataclasses import replace
from datetime import UTC, datetime

import pytest

from orchestrator.model.facts import DaemonType, MonMember, Outage
from orchestrator.planning.mons import failover_rules, mon_members
from orchestrator.planning.mons.mon_hosts import Places
from tests.fakes import facts

HEALTHY = facts.healthy_cluster()
NOW = datetime(2030, 1, 2, tzinfo=UTC)


def replacement_reasons(cluster_facts, **values):
    """Return why each mon must be replaced, by its name. `values` are fields of the spec."""
    spec = facts.make_spec(**values)
    eviction_reason = Places(spec=spec, facts=cluster_facts).eviction_reason
    evaluator = failover_rules.FailoverEvaluator(
        spec=spec, view=cluster_facts, evicted=eviction_reason
    )
    return evaluator.faults(mon_members.members(cluster_facts))


def with_mon_c_out(seconds, name="c"):
    """Return facts where mon.c is out of quorum and its host does not answer."""
    outage = Outage(since=NOW, seconds=seconds)
    cluster_facts = facts.with_changes(
        HEALTHY, replace(facts.unreachable_host("store-c"), address="192.0.2.3")
    )
    quorum = tuple(letter for letter in "abc" if letter != name)
    return replace(
        cluster_facts, cluster=facts.ceph_state(quorum_names=quorum), outages={name: outage}
    )


def test_while_somebody_works_on_a_mon_none_is_replaced():
    """`left_alone` means that the mon has Rook's label do-not-reconcile."""
    assert list(replacement_reasons(with_mon_c_out(601))) == ["c"]
    labelled = facts.with_daemon_fields(
        with_mon_c_out(601), "store-a", DaemonType.MON, left_alone=True
    )
    assert replacement_reasons(labelled) == {}


def test_a_healthy_cluster_has_no_faults():
    assert replacement_reasons(HEALTHY) == {}


def test_a_mon_behind_a_translated_address_has_no_fault():
    inside = replace(HEALTHY.hosts["store-b"], addresses=("10.0.0.2/24",))

    assert replacement_reasons(facts.with_changes(HEALTHY, inside)) == {}


def test_a_host_outside_the_group_must_not_keep_its_mon():
    grouped = [
        replace(host, groups=("mons",) if name != "store-c" else ())
        for name, host in HEALTHY.hosts.items()
    ]

    assert replacement_reasons(facts.with_changes(HEALTHY, *grouped)) == {
        "c": "its host store-c may not keep it: it is not in the inventory's group mons"
    }


def test_a_host_outside_the_inventory_loses_its_mon_once_all_others_answered():
    hosts = {name: host for name, host in HEALTHY.hosts.items() if name != "store-c"}
    gone = replace(HEALTHY, hosts=hosts)

    assert replacement_reasons(gone) == {"c": "no host of the inventory has 192.0.2.3"}
    assert replacement_reasons(facts.with_changes(gone, facts.unreachable_host("store-d"))) == {}


@pytest.mark.parametrize(
    ("network", "text"),
    [
        ({"ipFamily": "IPv6"}, "its address 192.0.2.1 is not of the family IPv6"),
        (
            {"addressRanges": {"public": ["198.51.100.0/24"]}},
            "its address 192.0.2.1 is outside 198.51.100.0/24",
        ),
    ],
)
def test_an_address_that_the_network_section_excludes_is_a_fault(network, text):
    assert replacement_reasons(HEALTHY, network=network)["a"] == text


def test_dual_stack_allows_both_families():
    assert replacement_reasons(HEALTHY, network={"dualStack": True}) == {}


def test_a_loopback_address_is_a_fault():
    members = (
        MonMember(name="a", rank=0, addrs=facts.addrs("127.0.0.1")),
        *facts.ceph_state().mons[1:],
    )
    cluster_facts = facts.with_changes(HEALTHY, cluster=facts.ceph_state(mons=members))

    silent = facts.with_changes(cluster_facts, facts.unreachable_host("store-d"))
    assert replacement_reasons(silent) == {"a": "no other host can reach its address 127.0.0.1"}
    assert replacement_reasons(cluster_facts) == {"a": "no host of the inventory has 127.0.0.1"}


def test_an_address_that_its_host_lost_is_only_a_fault_if_the_mon_is_out_of_quorum():
    moved = replace(HEALTHY.hosts["store-c"], addresses=("192.0.2.33/24",))
    cluster_facts = facts.with_changes(HEALTHY, moved)

    assert replacement_reasons(cluster_facts) == {}
    cluster_facts = replace(cluster_facts, cluster=facts.ceph_state(quorum_names=("a", "b")))
    assert replacement_reasons(cluster_facts) == {
        "c": "its host does not have the address 192.0.2.3 any more"
    }


def test_the_later_of_two_mons_on_a_host_must_go_unless_two_are_allowed():
    host_with_both_addresses = replace(
        HEALTHY.hosts["store-a"], addresses=("192.0.2.1/24", "192.0.2.2/24")
    )
    other = replace(HEALTHY.hosts["store-b"], addresses=("192.0.2.22/24",), daemons=())
    cluster_facts = facts.with_changes(HEALTHY, host_with_both_addresses, other)

    assert replacement_reasons(cluster_facts) == {
        "b": "mon.b shares its host, and allowMultiplePerNode is false"
    }
    assert replacement_reasons(cluster_facts, mon={"allowMultiplePerNode": True}) == {}


def mon_health_check(**values):
    """Return the part of a spec with these settings for the mons' health check."""
    return {"healthCheck": {"daemonHealth": {"mon": values}}}


@pytest.mark.parametrize(
    ("seconds", "values", "replaced"),
    [
        (599, {}, False),
        (600, {}, False),
        (601, {}, True),
        (601, mon_health_check(timeout=""), True),
        (599, mon_health_check(timeout="abc"), False),
        (601, mon_health_check(timeout="abc"), True),
        (601, mon_health_check(timeout="-1m"), True),
        (61, mon_health_check(timeout="1m"), True),
        (86400, mon_health_check(timeout="0"), False),
        (86400, mon_health_check(timeout="0s"), False),
        (86400, mon_health_check(disabled=True), False),
    ],
)
def test_a_mon_is_replaced_after_the_timeout_and_never_with_a_timeout_of_zero(
    seconds, values, replaced
):
    expected = {"c"} if replaced else set()

    assert set(replacement_reasons(with_mon_c_out(seconds), **values)) == expected


def test_clock_skew_is_no_reason_to_replace_a_mon():
    skew = {"MON_CLOCK_SKEW": {"severity": "HEALTH_WARN", "summary": {"message": "skew"}}}
    status = {"health": {"status": "HEALTH_WARN", "checks": skew}}

    assert replacement_reasons(replace(HEALTHY, cluster=facts.ceph_state(status=status))) == {}


@pytest.mark.parametrize(("active", "replaced"), [("inactive", set()), ("failed", {"b"})])
def test_a_stopped_mon_is_started_and_one_that_cannot_start_is_replaced(active, replaced):
    cluster_facts = facts.with_daemon_fields(HEALTHY, "store-b", DaemonType.MON, active=active)
    outage = Outage(since=NOW, seconds=9000)
    cluster_facts = replace(
        cluster_facts, cluster=facts.ceph_state(quorum_names=("a", "c")), outages={"b": outage}
    )

    assert set(replacement_reasons(cluster_facts)) == replaced
