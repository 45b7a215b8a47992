"""Test the parsing of mon addresses in all their forms.

`Ports()` has the default ports 3300 (v2) and 6789 (v1). Port 0 means that the protocol is not used.
"""

import pytest

from orchestrator.model.mons import endpoints
from orchestrator.model.mons.endpoints import Ports


@pytest.mark.parametrize(
    ("addrs", "expected"),
    [
        (("v2:192.0.2.1:3300/0", "v1:192.0.2.1:6789/0"), ("192.0.2.1", Ports())),
        (("v2:[fd00::1]:3300/0",), ("fd00::1", Ports(v1=0))),
        (("v1:192.0.2.1:6790/0",), ("192.0.2.1", Ports(v2=0, v1=6790))),
        (("192.0.2.1:6789/0",), ("192.0.2.1", Ports(v2=0, v1=6789))),
        ((), ("", Ports())),
    ],
)
def test_a_member_of_the_monmap_has_an_address_and_ports(addrs, expected):
    assert endpoints.parse_ip_and_ports(addrs) == expected


@pytest.mark.parametrize("address", ["192.0.2.1", "fd00::1"])
@pytest.mark.parametrize("ports", [Ports(), Ports(v1=0), Ports(v2=3301, v1=6790)])
def test_a_vector_can_be_read_back(address, ports):
    assert endpoints.parse_ip_and_ports([endpoints.address_vector(address, ports)]) == (
        address,
        ports,
    )
