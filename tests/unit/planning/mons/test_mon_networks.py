"""All mons of a new cluster are in one network, at permanent addresses of their hosts.

`LAN`, `VPN` and `IPV6` have one address for each of three hosts. In `ON_BOTH_NETWORKS`, each host
is in the LAN and the VPN; in `DUAL_STACK`, in the LAN and an IPv6 network. `moving_addresses` may
move to another host, as secondary IPs do. A plan is `converged` if nothing is left to do.
"""

from dataclasses import replace

import pytest

from orchestrator.model.facts import Facts, MonmapEntry
from tests.fakes import facts
from tests.fakes.plans import plan_for

REMEDY = "name the mons' network in spec.network.addressRanges.public"


def make_hosts(interface_addresses, address=(), reached=(), **values):
    """Return the facts of the hosts store-a, store-b and so on.

    Each argument has one entry for each host. `address` is the address in the inventory, and
    `reached` the address at which the host was reached.
    """
    inventory_addresses = dict(zip("abc", address, strict=False))
    reached_addresses = dict(zip("abc", reached, strict=False))
    hosts = [
        facts.host(
            f"store-{letter}",
            addresses=tuple(sorted(addresses)),
            address=inventory_addresses.get(letter, ""),
            reached_at=reached_addresses.get(letter, ""),
            **values,
        )
        for letter, addresses in zip("abcde", interface_addresses, strict=False)
    ]
    return Facts(hosts=facts.hosts_by_name(*hosts))


def new_mon_addresses(cluster_facts, **spec):
    """Return the addresses of the new mons, or the reasons why no mon is planned."""
    plan = plan_for(facts.make_spec(**spec), cluster_facts)
    mon_reasons = [change.reason for change in plan.changes if change.subject.startswith("mon.")]
    if not mon_reasons:
        return [reason.code for reason in plan.blocked]
    return [text.split(", ")[-1] for text in mon_reasons]


LAN = ("192.168.1.11", "192.168.1.12", "192.168.1.13")
VPN = ("10.8.0.11", "10.8.0.12", "10.8.0.13")


def with_lan(*more):
    """Return the addresses of three hosts: each has its LAN address and its entry of `more`."""
    return [(f"{lan_address}/24", *others) for lan_address, others in zip(LAN, more, strict=True)]


ON_BOTH_NETWORKS = with_lan(*[[f"{address}/24"] for address in VPN])
IPV6 = ("2001:db8::11", "2001:db8::12", "2001:db8::13")
DUAL_STACK = with_lan(*[[f"{address}/64"] for address in IPV6])


@pytest.mark.parametrize(
    "interface_addresses",
    [
        with_lan((), ("172.17.0.1/16",), ()),
        with_lan((), ("172.17.0.1/16",), ("172.17.0.1/16",)),
        with_lan(("10.8.0.1/24",), (), ()),
        with_lan((), (), ("192.168.1.100/32",)),
        with_lan(("10.42.0.0/32", "10.42.0.1/24"), ("10.42.1.0/32", "10.42.1.1/24"), ()),
        DUAL_STACK,
    ],
)
def test_addresses_of_bridges_tunnels_and_services_are_not_used_for_mons(interface_addresses):
    assert new_mon_addresses(make_hosts(interface_addresses)) == list(LAN)


def test_an_extra_address_is_not_used_even_if_ansible_uses_it():
    host_addresses = with_lan((), (), ("192.168.1.100/24",))
    moving = make_hosts(
        host_addresses, reached=("", "", "192.168.1.100"), moving_addresses=("192.168.1.100/24",)
    )

    assert new_mon_addresses(moving) == list(LAN)


def test_an_address_that_the_host_does_not_have_belongs_to_a_gateway():
    outside = ("203.0.113.98", "203.0.113.90", "203.0.113.104")

    assert new_mon_addresses(make_hosts(with_lan((), (), ()), address=outside)) == list(LAN)


@pytest.mark.parametrize(
    ("host_arguments", "expected"),
    [
        ({"reached": LAN}, LAN),
        ({"reached": VPN}, VPN),
        ({"address": VPN, "reached": LAN}, VPN),
        ({"reached": (VPN[0], *LAN[1:])}, LAN),
    ],
)
def test_of_several_networks_the_one_that_ansible_uses_is_chosen(host_arguments, expected):
    assert new_mon_addresses(make_hosts(ON_BOTH_NETWORKS, **host_arguments)) == list(expected)


def test_if_several_networks_are_possible_the_message_names_the_field_that_decides():
    planned = plan_for(facts.make_spec(), make_hosts(ON_BOTH_NETWORKS))

    (refused,) = planned.blocked
    assert (refused.code, refused.host) == ("NoAddress", None)
    assert refused.message == (
        "the hosts have several networks in common (10.8.0.0/24, 192.168.1.0/24), and a mon keeps "
        f"its address for life; {REMEDY}"
    )
    ranges = {"addressRanges": {"public": ["192.168.1.0/24"]}}
    assert new_mon_addresses(make_hosts(ON_BOTH_NETWORKS), network=ranges) == list(LAN)


def test_a_single_host_needs_no_decision():
    assert new_mon_addresses(make_hosts(ON_BOTH_NETWORKS[:1], reached=LAN), mon={"count": 1}) == [
        LAN[0]
    ]
    assert new_mon_addresses(make_hosts(ON_BOTH_NETWORKS[:1]), mon={"count": 1}) == [VPN[0]]


@pytest.mark.parametrize(
    ("host_arguments", "spec", "expected"),
    [
        ({"reached": IPV6}, {}, LAN),
        ({"address": IPV6}, {}, IPV6),
        ({"reached": LAN}, {"network": {"ipFamily": "IPv6"}}, IPV6),
    ],
)
def test_a_host_with_both_families_uses_ipv4_by_default(host_arguments, spec, expected):
    assert new_mon_addresses(make_hosts(DUAL_STACK, **host_arguments), **spec) == list(expected)


ROUTED = ("10.1.1.5", "10.1.2.5", "10.1.3.5")


@pytest.mark.parametrize("length", [24, 32])
@pytest.mark.parametrize("count", [1, 3])
def test_hosts_without_a_common_network_use_their_only_addresses(length, count):
    host_addresses = [(f"{address}/{length}",) for address in ROUTED]

    assert new_mon_addresses(make_hosts(host_addresses), mon={"count": count}) == list(
        ROUTED[:count]
    )


def test_hosts_without_a_common_network_use_the_address_by_which_they_are_reached():
    host_addresses = [
        (f"{address}/24", f"10.42.{number}.1/24") for number, address in enumerate(ROUTED)
    ]

    assert new_mon_addresses(make_hosts(host_addresses, reached=ROUTED)) == list(ROUTED)
    refused = plan_for(facts.make_spec(), make_hosts(host_addresses)).blocked
    assert [reason.code for reason in refused] == ["MonPlacement", *["NoAddress"] * 3]
    assert refused[1].message == (
        "has several addresses (10.1.1.5, 10.42.0.1) and no network in common with the other "
        f"hosts; {REMEDY}, or set ansible_host to an IP"
    )


def test_a_host_outside_the_network_gets_no_mon_if_others_are_enough():
    host_addresses = [("203.0.113.5/24",), *with_lan((), (), ())]

    assert new_mon_addresses(make_hosts(host_addresses)) == list(LAN)


def test_nodes_of_kubernetes_use_the_address_that_they_name():
    assert new_mon_addresses(make_hosts(ON_BOTH_NETWORKS, address=VPN, pods=True)) == list(VPN)
    assert new_mon_addresses(
        make_hosts(ON_BOTH_NETWORKS, address=(LAN[0], *VPN[1:]), pods=True)
    ) == [
        LAN[0],
        *VPN[1:],
    ]


def hosts_in_racks(*racks):
    """Return the facts of one host for each rack number. Rack N has the network 10.1.N.0/24."""
    rack_addresses = [(f"10.1.{rack}.{number}/24",) for number, rack in enumerate(racks, start=1)]
    cluster_facts = make_hosts(rack_addresses)
    zones = [{"topology.kubernetes.io/zone": str(rack)} for rack in racks]
    labelled = [
        replace(host, labels=zone)
        for host, zone in zip(cluster_facts.hosts.values(), zones, strict=True)
    ]
    return facts.with_changes(cluster_facts, *labelled)


@pytest.mark.parametrize(
    ("racks", "count", "expected"),
    [
        ((1, 2, 1, 2), 1, ["10.1.1.1"]),
        ((1, 2, 2, 2), 3, ["10.1.2.2", "10.1.2.3", "10.1.2.4"]),
        ((1, 2, 1, 2), 3, ["10.1.1.1", "10.1.2.2", "10.1.1.3"]),
        ((1, 1, 1, 2), 4, ["10.1.1.1", "10.1.1.2", "10.1.1.3", "10.1.2.4"]),
    ],
)
def test_mons_are_in_one_rack_if_its_hosts_are_enough(racks, count, expected):
    assert new_mon_addresses(hosts_in_racks(*racks), mon={"count": count}) == expected


def test_placement_across_racks_wins_over_a_common_network():
    apart = {
        "topologyKey": "topology.kubernetes.io/zone",
        "labelSelector": {"matchLabels": {"app": "rook-ceph-mon"}},
    }
    required = {"requiredDuringSchedulingIgnoredDuringExecution": (apart,)}
    placement = {"mon": {"podAntiAffinity": required}}

    assert new_mon_addresses(hosts_in_racks(1, 1, 1, 2, 3), placement=placement) == [
        "10.1.1.1",
        "10.1.2.4",
        "10.1.3.5",
    ]


def test_a_new_mon_joins_the_network_of_the_existing_ones():
    grown = facts.host("store-d", addresses=("10.8.0.4/24", "192.0.2.4/24"), reached_at="10.8.0.4")
    others = [
        replace(host, addresses=(f"10.8.0.{number}/24", *host.addresses))
        for number, host in enumerate(facts.healthy_cluster().hosts.values(), start=1)
    ]
    cluster_facts = facts.with_changes(facts.healthy_cluster(), grown, *others)

    assert new_mon_addresses(cluster_facts, mon={"count": 4}, mgr={"count": 2}) == ["192.0.2.4"]


def test_existing_mons_keep_addresses_that_no_new_mon_would_get():
    cluster_facts = facts.healthy_cluster()
    changed_facts = facts.with_changes(
        cluster_facts,
        replace(cluster_facts.hosts["store-a"], addresses=("192.0.2.1/32", "192.0.2.9/24")),
        replace(
            cluster_facts.hosts["store-b"],
            addresses=("192.0.2.2/24",),
            moving_addresses=("192.0.2.2/24",),
        ),
        replace(cluster_facts.hosts["store-c"], addresses=("10.0.0.3/24",), address="192.0.2.3"),
    )

    assert plan_for(facts.make_spec(mgr={"count": 2}), changed_facts).converged


def after_interrupted_creation(cluster_facts, mon_addresses):
    """Return the facts after an interrupted creation left mon.a with these mon addresses."""
    monmap = tuple(
        MonmapEntry(name=name, addr=addr) for name, addr in zip("abc", mon_addresses, strict=True)
    )
    first = cluster_facts.hosts["store-a"]
    return facts.with_changes(
        cluster_facts, replace(first, daemons=(facts.mon("a", monmap_epoch=0, monmap=monmap),))
    )


def test_an_interrupted_creation_keeps_its_addresses_wherever_it_is_continued_from():
    assert new_mon_addresses(
        after_interrupted_creation(make_hosts(ON_BOTH_NETWORKS, reached=VPN), LAN)
    ) == list(LAN)


def test_a_creation_whose_mons_cannot_reach_each_other_is_refused_with_a_remedy():
    outside = ("203.0.113.98", "203.0.113.90", "203.0.113.104")
    cluster_facts = after_interrupted_creation(
        make_hosts(with_lan((), (), ()), address=outside), outside
    )

    (refused,) = plan_for(facts.make_spec(), cluster_facts).blocked

    assert (refused.code, refused.host) == ("InterruptedCreation", "store-a")
    assert "remove /var/lib/ceph/mon/ceph-a there" in refused.message
