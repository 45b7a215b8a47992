"""What `init` says about hosts, and the files that it writes."""

import json
from dataclasses import replace

import pytest

from orchestrator.cli.common import reading
from orchestrator.cli.common.sources import Sources
from orchestrator.planning.users import csi_users
from orchestrator.workstation.init import checks, discovery
from tests.fakes import facts
from tests.fakes.plans import plan_for

HOSTS = ("store-a", "store-b", "store-c")


@pytest.fixture
def render_checks(monkeypatch):
    """Return a function that takes facts and topics, and gives the checks of these topics as text.

    Its `answer` is what store-b prints when it probes the mons: the addresses it cannot reach.
    """

    def lines(cluster_facts, *topics, answer=""):
        monkeypatch.setattr(checks, "_clocks", lambda *_: ())
        monkeypatch.setattr(checks.shells, "outputs", lambda *_: ({"store-b": answer}, {}))
        all_checks = checks.check_hosts_and_plan(
            plan_for(facts.make_spec(), cluster_facts), cluster_facts, None
        )
        return [f"{check.verdict} {check.text}" for check in all_checks if check.topic in topics]

    return lines


def with_first(**values):
    """Return the facts of three hosts without a cluster, with these fields of store-a replaced."""
    empty_hosts = facts.empty_hosts(*HOSTS)
    return facts.with_changes(empty_hosts, replace(empty_hosts.hosts["store-a"], **values))


@pytest.mark.parametrize("name", ["{{ 7*7 }}", "a[1:3]", "a:22", "-a", "a\nb"])
def test_a_host_whose_name_is_syntax_in_an_inventory_fails(name):
    (check,) = checks.fatal_checks(list(with_first(hostname=name).hosts.values()))
    assert (check.verdict, check.topic) == ("FAILED", "names")


def test_a_closed_port_fails_and_names_the_variable(render_checks):
    (line,) = render_checks(with_first(closed_ports=("23-65535/tcp",)), "plan", "ports", "networks")
    assert line.startswith("FAILED PortsClosed: store-a: firewalld keeps 3300/tcp")
    assert "ceph_firewall: managed" in line


def test_a_port_that_the_run_opens_is_not_tried(render_checks):
    host_facts = with_first(closed_ports=("23-65535/tcp",), firewall_managed=True)
    assert render_checks(host_facts, "plan", "ports", "networks") == [
        "ok all hosts reach 192.0.2.2, 192.0.2.3",
        "ok those of the mons are free, and the run opens the firewall of store-a",
    ]


def test_a_firewall_that_we_do_not_know_fails_too(render_checks):
    assert render_checks(with_first(), "ports", "networks", answer="192.0.2.1") == [
        "FAILED store-b does not reach port 3300 of 192.0.2.1; look at routes and firewalls"
    ]


def test_the_first_application_gets_a_key_that_old_clients_can_use(tmp_path, capsys):
    disks = {name: [(facts.disk("sdb"), "")] for name in HOSTS}
    (tmp_path / "manifests").mkdir()
    for path, text in discovery._draft_files(
        "ceph", {name: {} for name in HOSTS}, {}, disks
    ).items():
        (tmp_path / path).write_text(text)

    manifest = reading.manifest(Sources((tmp_path / "manifests",)), "", warn=True)

    assert capsys.readouterr().err == ""
    assert manifest.cluster.spec.security.cephx.allowed_ciphers == ("aes", "aes256k")
    assert tuple(manifest.cluster.spec.health_check.mute_health_warning) == csi_users.WARNINGS
    assert manifest.children[-1].spec.security.cephx.key_type == "aes"


def test_a_second_network_is_named_but_no_bridge_or_second_family(render_checks):
    def wired(number, name):
        """Return a host with two shared IPv4 networks, an IPv6 network and a container bridge."""
        interfaces = {f"192.0.2.{number}/24": "eth0", f"198.51.100.{number}/24": "bond0"}
        interfaces |= {f"2001:db8::{number}/64": "eth0", "172.17.0.1/16": "docker0"}
        return facts.host(
            name, addresses=tuple(interfaces), interfaces=interfaces, reached_at=f"192.0.2.{number}"
        )

    hosts = [wired(number, name) for number, name in enumerate(HOSTS, 1)]

    assert render_checks(facts.with_changes(facts.empty_hosts(), *hosts), "networks")[1:] == [
        (
            "warning Ceph will use the network of 192.0.2.1, and the hosts also share "
            "198.51.100.0/24; if that is faster, set spec.network.addressRanges before "
            "the first run"
        )
    ]
    texts = discovery._draft_files("ceph", {}, {}, {}, checks.shared_networks(hosts))
    assert "  #     public: [198.51.100.0/24]  # clients" in texts["manifests/cluster.yaml"]


def test_each_manifest_points_editors_to_the_schema(orchestrator, monkeypatch, tmp_path):
    disks = {name: [(facts.disk("sdb"), "")] for name in HOSTS}
    texts = discovery._draft_files("ceph", {name: {} for name in HOSTS}, {}, disks)
    monkeypatch.setattr(discovery, "examine", lambda *_: (texts, []))

    assert orchestrator("init", *HOSTS, "-o", str(tmp_path / "site")).exit_code == 0

    schema = json.loads(orchestrator("validate", "--schema").stdout)
    for name in ("cluster.yaml", "storage.yaml"):
        path = tmp_path / "site" / "manifests" / name
        comment, _, target = path.read_text().splitlines()[0].partition("$schema=")
        assert comment == "# yaml-language-server: "
        assert json.loads((path.parent / target).read_text()) == schema


@pytest.mark.parametrize(
    ("hosts", "proposed"), [(HOSTS, "store-a, store-b"), (HOSTS[:1], "store-a")]
)
def test_two_hosts_are_proposed_for_prometheus(hosts, proposed):
    texts = discovery._draft_files(
        "ceph", {host: {} for host in hosts}, {}, dict.fromkeys(hosts, ())
    )
    assert f"prometheus-hosts: {proposed}  #" in texts["manifests/cluster.yaml"]
