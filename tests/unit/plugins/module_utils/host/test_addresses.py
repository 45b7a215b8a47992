"""Test how a host's IP addresses are read. `moves` marks one that may move to another host."""

import ipaddress
import os
import struct
import time
from pathlib import Path

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.host import addresses


def netlink_message(scope: int, prefix: int, flags: int = 0, **attributes: str) -> bytes:
    """Return the body of a netlink message about an address. The scope 0 is global."""
    kinds = {"address": 1, "local": 2, "label": 3}
    body = struct.pack("=BBBBI", 2, prefix, flags, scope, 1)
    for name, value in attributes.items():
        raw = value.encode() if name == "label" else ipaddress.ip_address(value).packed
        body += struct.pack("=HH", 4 + len(raw), kinds[name]) + raw + b"\0" * (-len(raw) % 4)
    return body


@pytest.mark.parametrize(
    ("raw", "expected"),
    [
        (
            netlink_message(0, 24, address="10.1.2.3", local="10.1.2.3", label="eth0"),
            ["10.1.2.3/24"],
        ),
        (
            netlink_message(0, 32, label="ppp", address="10.9.9.9", local="10.1.2.3"),
            ["10.1.2.3/32"],
        ),
        (netlink_message(0, 64, address="fd00::5"), ["fd00::5/64"]),
        (netlink_message(253, 64, address="fe80::1"), []),
        (netlink_message(254, 8, address="127.0.0.1", local="127.0.0.1"), []),
        (netlink_message(0, 24), []),
    ],
)
def test_an_address_from_the_kernel(raw: bytes, expected: list[str]) -> None:
    assert [address.text for address in addresses._address(raw)] == expected


@pytest.mark.parametrize(
    ("flags", "moves"), [(0, "no"), (0x80, "no"), (0x81, "yes"), (0xA0, "yes"), (0x08, "yes")]
)
def test_a_secondary_or_deprecated_address_may_move(flags: int, moves: str) -> None:
    """The flags are 0x01 secondary, 0x08 duplicate, 0x20 deprecated, 0x80 permanent."""
    (address,) = addresses._address(netlink_message(0, 24, flags, local="10.1.2.3"))
    assert address == ("10.1.2.3/24", moves == "yes", 1)


def test_the_addresses_of_this_machine() -> None:
    assert all(ipaddress.ip_interface(address.text) for address in addresses.collect())


KNOWN_ADDRESSES = (
    addresses.Address("10.1.2.3/24", moves=False, interface=2),
    addresses.Address("10.1.2.9/24", moves=True, interface=2),
    addresses.Address("10.8.0.1/24", moves=False, interface=3),
    addresses.Address("2001:db8::7/64", moves=False, interface=2),
)
ROUTE = "Iface Destination Gateway Flags RefCnt Use Metric Mask MTU Window IRTT\n"


@pytest.fixture
def fake_proc(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Create a fake /proc where this process runs under sudo, in a shell that sshd started."""
    for process, parent in ((50, 40), (40, 30), (30, 1)):
        folder = tmp_path / str(process)
        folder.mkdir()
        (folder / "stat").write_text(f"{process} (a ) (name) S {parent} 1 1")
        (folder / "environ").write_bytes(b"HOME=/root\0SUDO_USER=me\0")
    (tmp_path / "net").mkdir()
    monkeypatch.setattr(addresses, "_PROC", tmp_path)
    monkeypatch.setattr(addresses.os, "getpid", lambda: 50)
    monkeypatch.setattr(addresses.socket, "if_nametoindex", {"eth0": 2, "wg0": 3}.__getitem__)
    return tmp_path


@pytest.mark.parametrize(
    ("connection", "expected"),
    [
        ("192.0.2.1 50022 10.8.0.1 22", "10.8.0.1"),
        ("192.0.2.1 50022 10.1.2.9 22", "10.1.2.9"),
        ("::ffff:192.0.2.1 50022 ::ffff:10.8.0.1 22", "10.8.0.1"),
        ("2001:db8::1 50022 2001:db8::7 22", "2001:db8::7"),
        ("127.0.0.1 50022 127.0.0.1 22", "10.1.2.3"),
        ("fe80::1%eth0 50022 fe80::2%eth0 22", "10.1.2.3"),
        ("UNKNOWN 65535 UNKNOWN 65535", "10.1.2.3"),
        ("", "10.1.2.3"),
    ],
)
def test_the_connection_is_found_above_sudo(
    fake_proc: Path, connection: str, expected: str
) -> None:
    """An ancestor process has SSH_CONNECTION. If that is of no use, the default route decides."""
    (fake_proc / "30" / "environ").write_bytes(f"LANG=C\0SSH_CONNECTION={connection}\0".encode())
    lines = (
        "eth0 0002010A 00000000 1 0 0 0 00FFFFFF 0 0 0\neth0 00000000 0102010A 3 0 0 9 00000000\n"
    )
    (fake_proc / "net" / "route").write_text(ROUTE + "wg0 00000000 0 3 0 0 50 00000000\n" + lines)

    assert addresses.connection_address(KNOWN_ADDRESSES) == expected


def test_a_host_without_ipv4_is_reached_at_its_ipv6_address(fake_proc: Path) -> None:
    zero = "0" * 32
    (fake_proc / "net" / "ipv6_route").write_text(
        f"{zero} 00 {zero} 00 {zero} ffffffff 00000001 00000000 00200200 lo\n"
        f"{zero} 00 {zero} 00 fe80{zero[4:]} 00000400 00000001 00000000 00450003 eth0\n"
    )

    assert addresses.connection_address(KNOWN_ADDRESSES[3:]) == "2001:db8::7"
    (fake_proc / "net" / "ipv6_route").unlink()
    assert addresses.connection_address(KNOWN_ADDRESSES[3:]) == ""


def test_a_hanging_resolver_costs_only_the_full_name(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(addresses.socket, "getfqdn", lambda: time.sleep(60))
    short = os.uname().nodename
    assert addresses.hostname_and_fqdn(0.1) == (short, short)
