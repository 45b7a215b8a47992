"""Test which ports firewalld opens and closes.

The first argument of `closed_ports` and `closed_ranges` is a list that collects errors.
"""

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.host import firewall

FIREWALLD_ZONES = """\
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

    def __init__(self, zones):
        self.zones = zones
        self.calls = []

    def run(self, argv, _seconds):
        if "--list-all-zones" not in argv:
            self.calls.append(argv[1:])
        return self.zones


@pytest.fixture
def firewalld(monkeypatch):
    """Return a running fake firewalld. It prints `zones`, and `calls` has the other commands."""
    fake = Firewalld(FIREWALLD_ZONES)
    monkeypatch.setattr(firewall, "is_running", lambda: True)
    monkeypatch.setattr(firewall.program, "run", fake.run)
    return fake


def test_only_active_zones_count():
    assert firewall.parse(FIREWALLD_ZONES) == {
        "public": ["dhcpv6-client", "ssh", "3300/tcp", "6800-6900/tcp", "53/udp"],
        "storage": ["ceph", "ceph-mon"],
    }


@pytest.mark.usefixtures("firewalld")
def test_a_port_is_closed_if_one_zone_closes_it():
    needed_ports = ["3300/tcp", "6789/tcp", "6800-7568/tcp"]
    assert firewall.closed_ports([], needed_ports) == ["6789/tcp", "6800-7568/tcp"]
    assert firewall.closed_ranges([]) == ["1-3299/tcp", "3301-6799/tcp", "6901-65535/tcp"]


def test_services_and_adjacent_ranges_count_as_open(firewalld):
    firewalld.zones = "a (active)\n  services: http\n  ports: 6800-7000/tcp 7001-7568/tcp\n"
    assert firewall.closed_ports([], ["80/tcp", "81/tcp", "6800-7568/tcp"]) == ["81/tcp"]


def test_a_zone_that_accepts_everything_has_no_closed_port(firewalld):
    firewalld.zones = "trusted (active)\n  target: ACCEPT\n  services: \n  ports: \n"
    assert firewall.closed_ranges([]) == []


def test_closed_ports_are_opened_now_and_permanently(firewalld):
    firewall.open_ports(["3300/tcp", "6789/tcp"])
    assert firewalld.calls == [
        ["--zone=public", "--add-port=6789/tcp"],
        ["--zone=public", "--permanent", "--add-port=6789/tcp"],
    ]


def test_without_firewalld_nothing_is_asked(monkeypatch):
    monkeypatch.setattr(firewall, "is_running", lambda: False)
    monkeypatch.setattr(firewall.program, "run", lambda *_: pytest.fail("asked"))
    assert firewall.closed_ranges([]) == []


def test_a_firewall_that_does_not_answer_is_reported(monkeypatch):
    def refuse(*_arguments):
        raise firewall.managed_file.HostError("not finished after 20 s")

    errors = []
    monkeypatch.setattr(firewall, "is_running", lambda: True)
    monkeypatch.setattr(firewall.program, "run", refuse)
    assert firewall.closed_ranges(errors) == []
    assert errors == ["firewalld: not finished after 20 s"]


def test_a_zone_that_opens_nothing_is_seen():
    text = "drop (active)\n  target: DROP\n  services: \n  ports: \n"
    assert firewall.parse(text) == {"drop": []}


def test_the_default_zone_counts_if_firewalld_calls_none_active(firewalld, monkeypatch):
    answers = {
        "--list-all-zones": "home\n  services: http\npublic\n  services: ssh\n  ports: 80/tcp\n",
        "--get-default-zone": "public\n",
    }
    monkeypatch.setattr(firewall.program, "run", lambda argv, _seconds: answers[argv[1]])
    assert firewall.closed_ranges([]) == ["1-79/tcp", "81-65535/tcp"]


@pytest.mark.parametrize(("peer", "family"), [("192.0.2.2", "ipv4"), ("2001:db8::2", "ipv6")])
def test_firewalld_lets_in_vrrp_only_from_peers(monkeypatch, peer, family):
    commands = []
    monkeypatch.setattr(firewall, "_zones", lambda: {"public": []})
    monkeypatch.setattr(firewall.ufw, "is_enabled", lambda: False)
    monkeypatch.setattr(firewall.program, "run", lambda argv, _seconds: commands.append(argv[1:]))
    firewall.allow_protocol("vrrp", [peer])
    rule = f'rule family="{family}" source address="{peer}" protocol value="vrrp" accept'
    assert commands == [
        ["--zone=public", f"--add-rich-rule={rule}"],
        ["--zone=public", "--permanent", f"--add-rich-rule={rule}"],
    ]


UFW_STATUS = """\
Status: active
Logging: on (low)
Default: deny (incoming), allow (outgoing), deny (routed)
New profiles: skip

To                         Action      From
--                         ------      ----
7005/tcp                   DENY IN     Anywhere
80,443,7000:7010/tcp       ALLOW IN    Anywhere
53                         ALLOW IN    Anywhere
3300/tcp                   ALLOW IN    192.0.2.0/24               # mons
2222/tcp                   LIMIT IN    Anywhere
Anywhere on eth1           ALLOW IN    Anywhere
Anywhere                   REJECT IN   198.51.100.4
8080/tcp (WWW Cache)       ALLOW IN    Anywhere
Anywhere/vrrp              ALLOW IN    Anywhere/vrrp
81/tcp                     ALLOW IN    Anywhere                   (log)
Anywhere                   ALLOW IN    55/tcp
9/udp                      ALLOW IN    Anywhere
80,443/tcp (WWW Full (v6)) ALLOW IN    Anywhere (v6)

25/tcp                     ALLOW OUT   Anywhere

99/tcp                     ALLOW FWD   Anywhere
"""


@pytest.mark.parametrize(
    ("status", "allowed"),
    [
        (UFW_STATUS, "53-53 80-81 443-443 2222-2222 7000-7004 7006-7010 8080-8080"),
        (UFW_STATUS.replace("deny (incoming)", "allow (incoming)"), "1-7004 7006-65535"),
        (f"{UFW_STATUS}Anywhere/tcp               ALLOW IN    Anywhere/tcp\n", "1-7004 7006-65535"),
        ("Status: inactive\n", "1-65535"),
        ("what nobody has seen", ""),
    ],
)
def test_the_first_rule_of_ufw_for_everybody_decides(status, allowed):
    """For each port, the first rule that applies to all sources decides."""
    assert firewall.ufw.parse(status) == [f"{ports}/tcp" for ports in allowed.split()]


@pytest.fixture
def ufw_rules(monkeypatch, tmp_path):
    """Return the rules that an ufw without VRRP is given."""
    rules = []

    def run(argv, _seconds):
        if argv[1] == "status":
            return UFW_STATUS + "".join(f"{rule} ALLOW IN Anywhere\n" for rule in rules)
        if "vrrp" in argv:
            raise firewall.program.ProgramError("rc 1", "ERROR: Unsupported protocol 'vrrp'")
        rules.append(" ".join(argv[2:]))
        return ""

    conf = tmp_path / "ufw.conf"
    conf.write_text("# ENABLED=no\nENABLED=yes\n")
    monkeypatch.setattr(firewall, "is_running", lambda: False)
    monkeypatch.setattr(firewall.ufw, "_PROGRAM", conf)
    monkeypatch.setattr(firewall.ufw, "_CONF", conf)
    monkeypatch.setattr(firewall.program, "run", run)
    return rules


def test_ufw_gets_a_rule_for_each_closed_port(ufw_rules):
    needed_ports = ["80/tcp", "3300/tcp", "6800-6900/tcp"]
    assert (firewall.running_firewalls(), firewall.closed_ports([], needed_ports)) == (
        ["ufw"],
        needed_ports[1:],
    )
    firewall.open_ports(needed_ports)
    firewall.allow_protocol("vrrp", ["192.0.2.2"])
    assert ufw_rules == ["3300/tcp", "6800:6900/tcp", "from 192.0.2.2"]


@pytest.mark.usefixtures("ufw_rules")
def test_a_rule_of_ufw_that_denies_a_port_is_named():
    with pytest.raises(firewall.managed_file.HostError, match="ufw denies 6800-7568/tcp; find it"):
        firewall.open_ports(["6800-7568/tcp"])
