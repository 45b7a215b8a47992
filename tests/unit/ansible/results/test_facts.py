"""Test how the answers of hosts are parsed into facts.

An invalid answer counts as unknown, never as empty.

A `Member` is a host of the inventory. The view is the cluster's state as a mon reports it, and
`unanswered` names its missing or invalid sections.
"""

import pytest

from orchestrator.ansible.results import facts as answers
from orchestrator.ansible.results.facts import Member
from orchestrator.model.facts import Mgr, Osd
from orchestrator.model.outcome import Failure, Outcome
from tests.fakes import facts

RAW = {
    "hostname": "store-a",
    "addresses": ["192.0.2.1/24"],
    "binaries": ["ceph-mon"],
    "devices": [],
    "a_later_field": {"x": 1},
}
VIEW = {
    "fsid": facts.OUR_FSID,
    "quorum_names": ["a"],
    "mons": [{"name": "a", "rank": 0, "addrs": ["v2:192.0.2.1:3300/0"]}],
    "osds": [{"id": 0, "uuid": facts.osd_uuid(0), "up": True, "in": True}],
    "mgr": {"available": True, "active": "a", "standbys": ["b"]},
    "mgr_modules": {"enabled": [], "always_on": [], "available": []},
    "config": [],
    "mutes": [],
    "failure_domains": [],
    "status": {},
}
MEMBERS = (
    Member(name="store-a", groups=("mons",), address="192.0.2.1", allow_loop_devices=True),
    Member(name="store-b"),
)


def facts_outcome(reports=None, *failures):
    """Return the result of the facts playbook, with these reports by host and these failures."""
    return Outcome(
        ok=not failures, run="1", playbook="facts.yml", failures=failures, reports=reports or {}
    )


def host_report(host=RAW, cluster=None):
    return {"host": host, "cluster": cluster}


def test_an_answer_gets_what_the_inventory_says():
    parsed = answers.build_facts(MEMBERS, facts_outcome({"store-a": host_report()}))

    host = parsed.hosts["store-a"]
    assert (host.reachable, host.groups, host.address) == (True, ("mons",), "192.0.2.1")
    assert host.allow_loop_devices
    assert host.addresses == ("192.0.2.1/24",)
    assert host.devices == ()


def test_a_host_without_an_answer_is_there_and_unknown():
    failure = Failure(host="store-b", task="", message="timed out", unreachable=True)

    parsed = answers.build_facts(MEMBERS, facts_outcome({"store-a": host_report()}, failure))

    assert list(parsed.hosts) == ["store-a", "store-b"]
    assert not parsed.hosts["store-b"].reachable
    assert parsed.hosts["store-b"].error == "timed out"


def test_a_host_without_any_answer_is_not_empty():
    parsed = answers.build_facts(MEMBERS, facts_outcome())

    assert [(host.reachable, host.error) for host in parsed.hosts.values()] == [
        (False, "unreachable"),
        (False, "unreachable"),
    ]


def test_an_invalid_answer_names_the_wrong_field():
    raw = {**RAW, "devices": [{"name": "sda", "path": "/dev/sda", "by_id": "", "type": "disk"}]}

    host = answers.parse_host("store-a", raw)

    assert not host.reachable
    assert host.error == "its facts are not understood: devices.0.size: Field required"


@pytest.mark.parametrize(
    ("name", "hostname", "same"),
    [
        ("store-a", "store-a", True),
        ("store-a", "STORE-A", True),
        ("store-a", "store-a.example.net", True),
        ("store-a.example.net", "store-a", True),
        ("store-a", "store-b", False),
        ("192.0.2.1", "store-b", True),
        ("localhost", "laptop", True),
        ("store-a", "", True),
    ],
)
def test_a_machine_with_another_name_is_not_touched(name, hostname, same):
    parsed = answers.build_facts(
        [Member(name=name)], facts_outcome({name: host_report({**RAW, "hostname": hostname})})
    )

    assert parsed.hosts[name].reachable is same


def test_the_refusal_names_both_names():
    parsed = answers.build_facts(
        MEMBERS, facts_outcome({"store-a": host_report({**RAW, "hostname": "store-z"})})
    )

    assert parsed.hosts["store-a"].error == (
        "the machine calls itself store-z and the inventory calls it store-a; "
        "if they are the same, give it one name in both places"
    )
    assert parsed.hosts["store-a"].groups == ("mons",)
    assert parsed.hosts["store-a"].refusal == "HostnameMismatch"


def test_the_full_name_proves_a_host_too():
    raw = {**RAW, "hostname": "ip-10-0-0-7", "fqdn": "store-a.example.net"}

    parsed = answers.build_facts(MEMBERS, facts_outcome({"store-a": host_report(raw)}))

    assert parsed.hosts["store-a"].reachable


def test_cephs_view_comes_from_the_host_that_has_it():
    reports = {
        "store-a": host_report(),
        "store-b": host_report({**RAW, "hostname": "store-b"}, VIEW),
    }

    parsed = answers.build_facts(MEMBERS, facts_outcome(reports))

    assert parsed.cluster.quorum_names == ("a",)
    assert parsed.cluster.osds == (Osd(id=0, uuid=facts.osd_uuid(0), up=True, in_=True),)
    assert parsed.cluster.mgr == Mgr(available=True, active="a", standbys=("b",))
    assert parsed.cluster.unanswered == ()


@pytest.mark.parametrize(
    ("change", "unanswered", "errors"),
    [
        ({"osds": None}, ("osds",), ()),
        ({"mgr": "odd"}, ("mgr",), ("mgr: not understood",)),
        ({"config": [{"x": 1}], "osds": 5}, ("osds", "config"), None),
        ({"status": "odd"}, ("status",), ("status: not understood",)),
        ({"mutes": None}, ("mutes",), ()),
        ({"later": {"x": 1}}, (), ()),
        ({"errors": ["osd dump: timed out"], "osds": None}, ("osds",), ("osd dump: timed out",)),
    ],
)
def test_an_invalid_section_does_not_hide_the_others(change, unanswered, errors):
    cluster = answers.parse_cluster({**VIEW, **change})

    assert cluster.fsid == facts.OUR_FSID
    assert cluster.quorum_names == ("a",)
    assert cluster.unanswered == unanswered
    if errors is not None:
        assert cluster.errors == errors


@pytest.mark.parametrize(
    "change",
    [
        {"mons": "odd"},
        {"mons": []},
        {"quorum_names": []},
        {"quorum_names": None},
        {"quorum_names": ["a", "x"]},
        {"fsid": ""},
    ],
)
def test_a_view_without_mons_is_ignored(change):
    assert answers.parse_cluster({**VIEW, **change}) is None


def test_a_run_updates_only_its_own_hosts():
    before = answers.build_facts(
        MEMBERS,
        facts_outcome(
            {"store-a": host_report(cluster=VIEW), "store-b": host_report({**RAW, "hostname": ""})}
        ),
    )
    news = {**RAW, "binaries": ["ceph-osd"]}

    after = answers.update_facts(before, facts_outcome({"store-a": host_report(news, VIEW)}))

    assert after.hosts["store-a"].binaries == ("ceph-osd",)
    assert after.hosts["store-a"].groups == ("mons",)
    assert after.hosts["store-b"] == before.hosts["store-b"]
    assert after.cluster is not None


def test_after_a_run_without_a_leader_there_is_no_view():
    before = answers.build_facts(MEMBERS, facts_outcome({"store-a": host_report(cluster=VIEW)}))

    assert answers.update_facts(before, facts_outcome({"store-a": host_report()})).cluster is None


def test_a_run_without_any_report_keeps_the_last_good_facts():
    before = answers.build_facts(MEMBERS, facts_outcome({"store-a": host_report(cluster=VIEW)}))

    assert answers.update_facts(before, facts_outcome()) is before


def test_a_host_lost_during_a_run_is_unknown_from_then_on():
    before = answers.build_facts(MEMBERS, facts_outcome({"store-a": host_report(cluster=VIEW)}))
    lost = Failure(host="store-a", task="x", message="gone", unreachable=True)

    after = answers.update_facts(before, facts_outcome({}, lost))

    assert (after.hosts["store-a"].reachable, after.hosts["store-a"].error) == (False, "gone")


def test_a_node_that_dies_during_a_step_keeps_none_of_its_daemons():
    """They would be counted a second time, on the nodes to which their pods have moved."""
    mgr = {"type": "mgr", "id": "a", "fsid": facts.OUR_FSID, "active": "active"}
    mgr |= {"data": True, "keyring": True, "enabled": True}
    node = {**RAW, "hostname": ""}
    with_mgr = {**node, "daemons": [mgr]}
    reports = {"store-a": host_report(node, VIEW), "store-b": host_report(with_mgr)}
    nodes = [Member(name=name, pods=True) for name in reports]
    before = answers.build_facts(nodes, facts_outcome(reports))
    assert before.hosts["store-b"].daemons

    after = answers.update_facts(before, facts_outcome({"store-a": host_report(with_mgr, VIEW)}))

    assert not after.hosts["store-b"].reachable
    assert [host.name for host in after.hosts.values() if host.daemons] == ["store-a"]


def mon_host(state, cluster=None):
    """Return the report of a host whose mon is in this state."""
    return host_report(
        {**RAW, "daemons": [{"type": "mon", "id": "a", "mon_state": state}]}, cluster
    )


@pytest.mark.parametrize(
    ("reports", "expected"),
    [
        ({"store-a": mon_host("peon"), "store-b": mon_host("peon")}, "store-a"),
        ({"store-a": mon_host("probing"), "store-b": mon_host("peon")}, "store-b"),
        ({"store-a": mon_host("peon"), "store-b": mon_host("leader", VIEW)}, None),
        ({"store-a": mon_host("electing"), "store-b": host_report()}, None),
        ({"store-a": host_report({**RAW, "daemons": "odd"})}, None),
        ({}, None),
    ],
)
def test_another_mon_reports_if_the_leaders_host_is_missing(reports, expected):
    assert answers.fallback_reporting_host(facts_outcome(reports)) == expected
    silent = Failure(host="store-c", task="", message="timed out", unreachable=True)
    assert answers.fallback_reporting_host(facts_outcome(reports, silent)) == expected
    failed = Failure(host="store-c", task="look", message="The disks cannot be listed")
    assert answers.fallback_reporting_host(facts_outcome(reports, failed)) == expected
