"""Whatever one host answers, it alone is unknown, and the others are read."""

import pytest

from orchestrator.ansible.results.events import EventCollector
from orchestrator.ansible.results.facts import Member, build_facts
from tests.properties.test_odd_answers import CEPH_ANSWERS, HOST_REPORT

MODULE = "ceph_orchestrator.ceph.ceph_host_info"
ODD_HOST_REPORT = {"host": {**HOST_REPORT, "hostname": "odd", "fqdn": "odd"}}
UNKNOWN = {
    "no result": ("ok", {}),
    "text": ("ok", "garbage"),
    "host is a list": ("ok", {"host": [1]}),
    "empty host": ("ok", {"host": {}}),
    "no daemons": ("ok", {"host": {"hostname": "odd", "conf": {}, "devices": []}}),
    "wrong type": ("ok", {"host": {**ODD_HOST_REPORT["host"], "daemons": 7}}),
    "huge name": ("ok", {"host": {**HOST_REPORT, "hostname": "x" * 10**6, "fqdn": ""}}),
    "huge key": ("ok", {"host": {**ODD_HOST_REPORT["host"], "interfaces": {"x" * 10**6: 1}}}),
    "odd facts": ("ok", {**ODD_HOST_REPORT, "ansible_facts": [1]}),
    "odd failures": ("ok", {**ODD_HOST_REPORT, "failures": [{"object": "a"}]}),
    "odd loop": ("failed", {"results": 7}),
    "crash": ("failed", {"msg": "MODULE FAILURE", "module_stdout": "\udcff" * 10**6}),
}


def facts_with_odd_host(kind, result):
    """Return the facts when the host "odd" gives this kind of result, and store-a a valid one."""
    fold = EventCollector(run="1", playbook="facts.yml")
    answers = {
        "odd": (kind, result),
        "store-a": ("ok", {"host": HOST_REPORT, "cluster": CEPH_ANSWERS}),
    }
    for host, (event, answer) in answers.items():
        data = {"host": host, "task": "look", "task_action": MODULE, "res": answer}
        fold.feed({"event": f"runner_on_{event}", "event_data": data})
    outcome = fold.outcome(rc=0, canceled=False, seconds=1, output="")
    return build_facts([Member(name=host) for host in answers], outcome)


@pytest.mark.parametrize("case", UNKNOWN)
def test_the_host_is_unknown_with_a_short_reason(case):
    facts = facts_with_odd_host(*UNKNOWN[case])
    assert [host.reachable for host in facts.hosts.values()] == [False, True]
    assert 20 < len(facts.hosts["odd"].error) < 1000
    assert facts.cluster.fsid == CEPH_ANSWERS["fsid"]


@pytest.mark.parametrize("cluster", ["text", [1], 7, {"fsid": 1}, {**CEPH_ANSWERS, "mons": [{}]}])
def test_its_odd_word_on_the_cluster_hides_no_other(cluster):
    """One host's invalid answer about the cluster does not hide another host's valid one."""
    assert (
        facts_with_odd_host("ok", {**ODD_HOST_REPORT, "cluster": cluster}).cluster.fsid
        == CEPH_ANSWERS["fsid"]
    )
