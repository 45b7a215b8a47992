"""Test which ports firewalld opens and closes."""

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.host import firewall

LISTED = """\
block
  target: %%REJECT%%
  services: 
  ports: 

public (default, active)
  target: default
  interfaces: eth0
  services: dhcpv6-client ssh
  ports: 3300/tcp 6800-6900/tcp 53/udp
  rich rules: 

storage (active)
  target: default
  interfaces: eth1
  services: ceph ceph-mon
  ports: 

trusted
  target: ACCEPT
  services: 
  ports: 
"""  # noqa: W291


class Firewalld:
    """A fake firewalld command that logs its calls."""

    def __init__(self, listed):
        self.listed, self.told = listed, []

    def run(self, argv, _seconds):
        if "--list-all-zones" not in argv:
            self.told.append(argv[1:])
        return self.listed


@pytest.fixture
def firewalld(monkeypatch):
    found = Firewalld(LISTED)
    monkeypatch.setattr(firewall, "is_running", lambda: True)
    monkeypatch.setattr(firewall.program, "run", found.run)
    return found


def test_only_active_zones_count():
    assert firewall.parse(LISTED) == {
        "public": ["dhcpv6-client", "ssh", "3300/tcp", "6800-6900/tcp", "53/udp"],
        "storage": ["ceph", "ceph-mon"],
    }


@pytest.mark.usefixtures("firewalld")
def test_a_port_is_closed_if_one_zone_closes_it():
    asked = ["3300/tcp", "6789/tcp", "6800-7568/tcp"]
    assert firewall.closed_ports([], asked) == ["6789/tcp", "6800-7568/tcp"]
    assert firewall.closed_ranges([]) == ["1-3299/tcp", "3301-6799/tcp", "6901-65535/tcp"]


def test_services_and_adjacent_ranges_count_as_open(firewalld):
    firewalld.listed = "a (active)\n  services: http\n  ports: 6800-7000/tcp 7001-7568/tcp\n"
    assert firewall.closed_ports([], ["80/tcp", "81/tcp", "6800-7568/tcp"]) == ["81/tcp"]


def test_a_zone_that_accepts_everything_has_no_closed_port(firewalld):
    firewalld.listed = "trusted (active)\n  target: ACCEPT\n  services: \n  ports: \n"
    assert firewall.closed_ranges([]) == []


def test_closed_ports_are_opened_now_and_permanently(firewalld):
    firewall.open_ports(["3300/tcp", "6789/tcp"])
    assert firewalld.told == [
        ["--zone=public", "--add-port=6789/tcp"],
        ["--zone=public", "--permanent", "--add-port=6789/tcp"],
    ]


def test_without_firewalld_nothing_is_asked(monkeypatch):
    monkeypatch.setattr(firewall, "is_running", lambda: False)
    monkeypatch.setattr(firewall.program, "run", lambda *_: pytest.fail("asked"))
    assert firewall.closed_ranges([]) == []


def test_a_firewall_that_does_not_answer_is_reported(monkeypatch):
    def refuse(*_words):
        raise firewall.managed_file.HostError("not finished after 20 s")

    errors = []
    monkeypatch.setattr(firewall, "is_running", lambda: True)
    monkeypatch.setattr(firewall.program, "run", refuse)
    assert firewall.closed_ranges(errors) == []
    assert errors == ["firewalld: not finished after 20 s"]


def test_a_zone_that_opens_nothing_is_seen():
    text = "drop (active)\n  target: DROP\n  services: \n  ports: \n"
    assert firewall.parse(text) == {"drop": []}
