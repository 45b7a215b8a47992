"""Test which address a mon gets, and how Ceph's address notation is parsed.

`moving_addresses` may move to another host, as secondary IPs do. A host with `pods=True` is a
Kubernetes node.
"""

import pytest

from orchestrator.planning.network import addresses
from tests.fakes import facts

ANY_RANGE = ()


@pytest.mark.parametrize(
    ("inventory_address", "interface_addresses", "ranges", "expected"),
    [
        ("192.0.2.7", ("198.51.100.7/24",), (), "198.51.100.7"),
        ("192.0.2.7", ("198.51.100.7/24", "192.0.2.7/24"), (), "192.0.2.7"),
        ("192.0.2.7", (), (), "192.0.2.7"),
        ("192.0.2.7", ("198.51.100.7/24",), ("198.51.100.0/24",), "198.51.100.7"),
        ("", ("127.0.0.1/8", "fe80::1/64", "198.51.100.7/24"), (), "198.51.100.7"),
        ("", ("198.51.100.7/24", "2001:db8::7/64"), ("2001:db8::/64",), "2001:db8::7"),
        ("", ("198.51.100.7/24",), ("192.0.2.0/24", "198.51.100.0/25"), "198.51.100.7"),
        ("", ("192.0.2.7/24",), ("192.0.2.9/24",), "192.0.2.7"),
        ("192.0.2.7", (), ("198.51.100.0/24",), None),
        ("", ("127.0.0.1/8", "fe80::1/64", "not an address"), (), None),
        ("", (), (), None),
    ],
)
def test_a_mon_gets_an_address_of_its_host_inside_the_public_ranges(
    inventory_address, interface_addresses, ranges, expected
):
    host = facts.host("store-a", address=inventory_address, addresses=interface_addresses)

    assert addresses.mon_address(host, ranges) == expected


@pytest.mark.parametrize(
    ("interface_addresses", "family", "expected"),
    [
        (("192.0.2.7/24", "2001:db8::7/64"), "IPv6", "2001:db8::7"),
        (("2001:db8::7/64", "192.0.2.7/24"), "IPv4", "192.0.2.7"),
        (("2001:db8::7/64",), "IPv4", None),
        (("2001:db8::7/64",), None, "2001:db8::7"),
        (("::1/128", "fe80::7/64", "::/128", "ff02::1/64"), "IPv6", None),
        (("0.0.0.0/8", "224.0.0.1/4"), None, None),
    ],
)
def test_a_mon_gets_an_address_of_the_wanted_family_that_others_can_reach(
    interface_addresses, family, expected
):
    host = facts.host("store-a", addresses=interface_addresses)

    assert addresses.mon_address(host, ANY_RANGE, family) == expected


@pytest.mark.parametrize(
    ("text", "reachable", "family"),
    [
        ("192.0.2.1", True, "IPv4"),
        ("fd00::1", True, "IPv6"),
        ("127.0.0.1", False, "IPv4"),
        ("127.0.1.1", False, "IPv4"),
        ("::1", False, "IPv6"),
        ("store-a", False, ""),
    ],
)
def test_addresses_that_others_cannot_reach_are_not_for_mons(text, reachable, family):
    assert (addresses.is_reachable(text), addresses.family_of(text)) == (reachable, family)


@pytest.mark.parametrize(
    ("interface_addresses", "moving_addresses", "expected"),
    [
        (("192.0.2.100/32", "192.0.2.7/24"), (), ["192.0.2.7"]),
        (("192.0.2.5/24", "192.0.2.7/24"), ("192.0.2.5/24",), ["192.0.2.7"]),
        (("10.128.0.2/32",), (), ["10.128.0.2"]),
        (("10.255.0.1/32", "10.1.1.0/31"), (), ["10.255.0.1", "10.1.1.0"]),
        (("2001:db8::7/64", "2001:db8::100/128"), (), ["2001:db8::7"]),
    ],
)
def test_an_address_that_can_move_to_another_host_is_not_for_mons(
    interface_addresses, moving_addresses, expected
):
    host = facts.host("store-a", addresses=interface_addresses, moving_addresses=moving_addresses)

    assert [str(address.ip) for address in addresses.permanent_addresses(host)] == expected


def test_a_node_of_kubernetes_uses_the_address_that_it_names():
    interface_addresses = ("192.0.2.1/24", "198.51.100.7/24")
    host = facts.host("store-a", address="192.0.2.7", addresses=interface_addresses, pods=True)

    assert addresses.mon_address(host, ANY_RANGE) == "192.0.2.7"
