"""Test which Ceph options `spec.network` sets: Rook's options, and one option for mgrs.

`facts.MONS` are mons with IPv4 addresses, and `SIX` is a mon with an IPv6 address.
"""

import pytest

from orchestrator.model.plan import PlacedMon
from orchestrator.planning.network import network_options
from tests.fakes import facts

SECURE = {
    "ms_client_mode": "secure",
    "ms_cluster_mode": "secure",
    "ms_service_mode": "secure",
    "rbd_default_map_options": "ms_mode=secure",
}
PREFER = {"rbd_default_map_options": "ms_mode=prefer-crc"}
IPV4 = {"ms_bind_ipv4": "true", "ms_bind_ipv6": "false"}
IPV6 = {"ms_bind_ipv4": "false", "ms_bind_ipv6": "true"}
DUAL_STACK = {"ms_bind_ipv4": "true", "ms_bind_ipv6": "true"}
SIX = (PlacedMon(name="a", host=None, address="fd00::1"),)


def global_options(mons=(), **values):
    """Return the global options for the spec.network `values`, and check the other sections."""
    options_by_key = network_options.settings(facts.make_spec(network=values), mons)
    assert {key for key in options_by_key if key[0] != "global"} <= {("mgr", "ms_bind_ipv6")}
    return {name: value for (section, name), value in options_by_key.items() if section == "global"}


@pytest.mark.parametrize(
    ("connections", "expected", "msgr2"),
    [
        ({}, {}, False),
        ({"requireMsgr2": False, "encryption": {"enabled": False}}, {}, False),
        ({"requireMsgr2": True}, PREFER, True),
        ({"encryption": {"enabled": True}}, SECURE, True),
        ({"encryption": {"enabled": True}, "requireMsgr2": True}, SECURE, True),
        ({"compression": {"enabled": True}}, {**PREFER, "ms_osd_compress_mode": "force"}, True),
        (
            {"compression": {"enabled": True}, "encryption": {"enabled": True}},
            {**SECURE, "ms_osd_compress_mode": "force"},
            True,
        ),
    ],
)
def test_connections_set_what_rook_sets(connections, expected, msgr2):
    spec = facts.make_spec(network={"connections": connections})

    assert global_options(connections=connections) == expected
    assert spec.network.connections.only_msgr2 == msgr2


@pytest.mark.parametrize(
    ("values", "mons", "expected"),
    [
        ({}, facts.MONS, {}),
        ({}, SIX, IPV6),
        ({}, (*facts.MONS, *SIX), {}),
        ({"ipFamily": "IPv4"}, facts.MONS, IPV4),
        ({"ipFamily": "IPv6"}, SIX, IPV6),
        ({"ipFamily": "IPv6", "dualStack": True}, SIX, DUAL_STACK),
        ({"dualStack": True}, facts.MONS, DUAL_STACK),
    ],
)
def test_daemons_bind_to_the_family_of_the_manifest_or_of_the_mons(values, mons, expected):
    assert global_options(mons, **values) == expected


def test_ranges_are_the_networks_of_all_daemons():
    ranges = {"public": ["192.0.2.0/24", "fd00::/64"], "cluster": ["198.51.100.0/24"]}

    assert global_options(addressRanges=ranges) == {
        "public_network": "192.0.2.0/24,fd00::/64",
        "cluster_network": "198.51.100.0/24",
    }


def test_with_both_families_mgrs_stay_on_the_ipv4_of_the_mons():
    both = facts.make_spec(network={"dualStack": True})
    assert network_options.settings(both, facts.MONS)["mgr", "ms_bind_ipv6"] == "false"
    assert ("mgr", "ms_bind_ipv6") not in network_options.settings(both, SIX)
    assert ("mgr", "ms_bind_ipv6") not in network_options.settings(facts.make_spec(), facts.MONS)
