"""Test the subnets and addresses of the lab."""

import itertools
from ipaddress import IPv4Network

import pytest

from lab import network
from lab.proc import LabError
from lab.settings import Lab


def test_an_address_tells_the_host():
    assert network.address(IPv4Network("10.224.7.0/24"), "ceph-1") == "10.224.7.11"
    assert network.address(IPv4Network("10.224.7.0/24"), "ceph-99") == "10.224.7.109"


def test_a_lab_prefers_the_same_subnet_every_time():
    assert network.free("lab0000beef", []) == network.free("lab0000beef", [])
    assert network.free("lab0000beef", []) != network.free("lab0000cafe", [])


def test_every_candidate_is_private_and_none_comes_twice():
    candidates = list(network.candidates("labffffffff"))

    assert len(set(candidates)) == 4096
    assert all(net.subnet_of(IPv4Network("10.224.0.0/12")) for net in candidates)


def test_subnets_that_the_machine_uses_are_skipped():
    first, second = itertools.islice(network.candidates("lab00000000"), 2)

    assert network.free("lab00000000", [first]) == second


def test_a_full_range_is_an_error_that_says_so():
    with pytest.raises(LabError, match="no free subnet"):
        network.free("lab00000000", [IPv4Network("10.0.0.0/8")])


@pytest.mark.parametrize(("left", "deletes"), [(True, 1), (False, 0)])
def test_a_bridge_that_podman_leaves_is_deleted(monkeypatch, tmp_path, left, deletes):
    deleted = []
    inspected = {"network_interface": "podman7", "subnets": []}
    monkeypatch.setattr(network, "_inspect", lambda _lab: inspected)
    monkeypatch.setattr(network, "INTERFACES", tmp_path)
    monkeypatch.setattr(network.podman, "run", lambda *_words: "")
    monkeypatch.setattr(network.proc, "run", deleted.append)
    if left:
        (tmp_path / "podman7").mkdir()

    network.remove(Lab.at("/x"))

    assert deleted == [["ip", "link", "delete", "podman7"]] * deletes


@pytest.mark.parametrize("ipv6", [False, True])
def test_packets_for_a_lab_stay_on_this_machine_until_it_is_removed(monkeypatch, tmp_path, ipv6):
    lab, commands = Lab.at("/x"), []
    subnets = ["10.224.7.0/24", *[network.subnet6(lab)] * ipv6]
    inspected = {"network_interface": "podman7", "subnets": [{"subnet": one} for one in subnets]}
    monkeypatch.setattr(network, "_inspect", lambda _lab: inspected)
    monkeypatch.setattr(network, "INTERFACES", tmp_path)
    monkeypatch.setattr(network.podman, "run", lambda *_words: "")
    monkeypatch.setattr(network.proc, "run", commands.append)
    monkeypatch.setattr(network.proc, "attempt", commands.append)

    network.ensure(lab, ipv6=ipv6)
    network.remove(lab)

    assert [" ".join(command) for command in commands] == [
        f"ip route {verb} unreachable {one} metric 4096"
        for verb in ("replace", "delete")
        for one in subnets
    ]
