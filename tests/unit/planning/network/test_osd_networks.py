"""Test hosts that lack an address in a network that their OSDs need.

`CLUSTER_NETWORK` is the cluster network, and `APART` the spec.network that asks for it. The hosts
have an address only in `PUBLIC`, unless a test adds one. A decision's `wanted` is set if the disk
gets an OSD.
"""

from dataclasses import replace

import pytest

from orchestrator.model.facts import Conf, Setting
from orchestrator.model.names import HostName
from orchestrator.planning.network import osd_networks
from tests.fakes import facts
from tests.fakes.plans import plan_for

PUBLIC, CLUSTER_NETWORK, BACK6 = "192.0.2.0/24", "198.51.100.0/24", "2001:db8:1::/64"
APART = {"addressRanges": {"cluster": [CLUSTER_NETWORK]}}
LACKS = (
    "it has no IPv4 address in network.addressRanges.cluster (198.51.100.0/24); "
    "give it one, or correct the range"
)
STORAGE = {"useAllNodes": True, "useAllDevices": True}


def missing_address(network, *more, **values):
    """Return which address a host lacks, or "". It has 192.0.2.1 and the addresses `more`."""
    host = facts.host("store-a", addresses=("192.0.2.1/24", *more), **values)
    return osd_networks.missing_address(facts.make_spec(network=network), facts.empty_hosts(), host)


@pytest.mark.parametrize(
    ("network", "more", "said"),
    [
        (APART, (), "no IPv4 address in network.addressRanges.cluster"),
        (
            {"addressRanges": {"public": [CLUSTER_NETWORK]}},
            (),
            "no IPv4 address in network.addressRanges.pub",
        ),
        (
            {"dualStack": True, "addressRanges": {"cluster": [CLUSTER_NETWORK, BACK6]}},
            ("198.51.100.1/24",),
            "no IPv6 address in network.addressRanges.cluster",
        ),
        (
            {"addressRanges": {"public": [PUBLIC], "cluster": [BACK6]}},
            ("2001:db8:1::1/64",),
            "no IPv4 address in network.addressRanges.cluster",
        ),
    ],
)
def test_the_missing_family_and_network_are_named(network, more, said):
    assert said in missing_address(network, *more)


def test_one_address_in_one_of_the_ranges_is_enough():
    network = {"addressRanges": {"cluster": ["203.0.113.0/24", CLUSTER_NETWORK]}}
    assert missing_address(network, "198.51.100.1/24") == ""


def test_pods_and_hosts_with_their_own_option_are_not_judged():
    assert missing_address(APART, pods=True) == ""
    assert (
        missing_address(APART, conf=Conf(sections={"osd.0": {"cluster addr": "203.0.113.1"}})) == ""
    )


def with_second_address(cluster_facts, *names):
    """Return the facts in which these hosts also have an address in `CLUSTER_NETWORK`."""
    hosts = (cluster_facts.hosts[HostName(name)] for name in names)
    changed = (
        replace(host, addresses=(*host.addresses, f"198.51.100.{number}/24"))
        for number, host in enumerate(hosts, 1)
    )
    return facts.with_changes(cluster_facts, *changed)


def test_a_range_that_would_stop_existing_osds_is_not_set():
    cluster_facts = with_second_address(facts.healthy_cluster(), "store-a", "store-b")
    plan = plan_for(facts.make_spec(network=APART), cluster_facts)

    (reason,) = plan.blocked
    assert (plan.steps, reason.code, reason.host) == ((), "NoOsdAddress", "store-c")
    assert reason.message.endswith(f"would not start again: {LACKS}")


def test_a_host_that_loses_its_address_later_does_not_stop_other_work():
    stored = (Setting(section="global", name="cluster_network", value=CLUSTER_NETWORK),)
    cluster_facts = replace(facts.healthy_cluster(), cluster=facts.ceph_state(config=stored))
    assert list(osd_networks.blocking_reasons(facts.make_spec(network=APART), cluster_facts)) == []


def test_only_hosts_with_the_address_get_new_osds():
    hosts = [facts.host(f"store-{name}", devices=(facts.disk("sdb"),)) for name in "abc"]
    cluster_facts = with_second_address(
        facts.with_changes(facts.empty_hosts(), *hosts), "store-a", "store-b"
    )
    plan = plan_for(facts.make_spec(network=APART, storage=STORAGE), cluster_facts)

    assert [decision.host for decision in plan.devices if decision.wanted] == ["store-a", "store-b"]
    assert [(reason.code, reason.host, reason.message) for reason in plan.blocked] == [
        ("NoOsdAddress", "store-c", f"no OSD is made on this host: {LACKS}")
    ]


@pytest.mark.parametrize(
    ("options", "warned"),
    [
        ({("global", "cluster_network"): CLUSTER_NETWORK}, True),
        ({("global", "public_network"): PUBLIC, ("osd", "public_network"): CLUSTER_NETWORK}, True),
        ({("global", "cluster_network"): f"{CLUSTER_NETWORK}, {PUBLIC}"}, False),
        (
            {
                ("global", "cluster_network"): CLUSTER_NETWORK,
                ("osd/host:a", "cluster_network"): PUBLIC,
            },
            False,
        ),
    ],
)
def test_a_note_says_that_running_osds_would_not_start_again(options, warned):
    config = tuple(
        Setting(section=who, name=name, value=options[who, name]) for who, name in options
    )
    running = facts.with_changes(facts.healthy_cluster(), cluster=facts.ceph_state(config=config))
    notices = plan_for(facts.make_spec(), running).notices
    assert any(notice.code == "NoOsdAddress" for notice in notices) is warned
