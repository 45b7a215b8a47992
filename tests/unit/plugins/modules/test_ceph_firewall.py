"""Test which ports the module opens, and when."""

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_firewall


@pytest.fixture
def opened_ports(monkeypatch):
    """Report all ports as closed, and return a list that collects the opened ports."""
    opened_ports = []
    monkeypatch.setattr(ceph_firewall.firewall, "closed_ports", lambda _errors, ports: list(ports))
    monkeypatch.setattr(ceph_firewall.firewall, "open_ports", opened_ports.extend)
    return opened_ports


@pytest.mark.parametrize(
    ("daemons", "ports"),
    [
        (["mon"], ["3300/tcp", "6789/tcp"]),
        (["osd"], ["6800-7568/tcp"]),
        (["mon", "mgr"], ["3300/tcp", "6789/tcp", "6800-7568/tcp"]),
        ([], []),
    ],
)
def test_a_daemon_gets_its_own_ports(run_module, opened_ports, daemons, ports):
    result = run_module(ceph_firewall, daemons=daemons)
    assert result["opened"] == opened_ports == ports
    assert result["changed"] == bool(ports)


def test_check_mode_only_shows_the_ports(run_module, opened_ports):
    result = run_module(ceph_firewall, daemons=["osd"], check=True)
    assert result["diff"]["after"] == "open 6800-7568/tcp\n"
    assert opened_ports == []


def test_further_ports_are_opened_once(run_module, opened_ports):
    run_module(ceph_firewall, daemons=["mon"], ports=["3300/tcp", "3301/tcp"])
    assert opened_ports == ["3300/tcp", "6789/tcp", "3301/tcp"]
