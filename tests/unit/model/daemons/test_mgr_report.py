"""The status has the URLs of the active mgr, so that other tools can find it.

In `facts.healthy_cluster()`, mgr a runs on store-a and mgr b on store-b. `unanswered` lists the
queries that Ceph did not answer.
"""

from types import SimpleNamespace

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph import failed_modules

from orchestrator.model.daemons import mgr_report
from orchestrator.model.facts import DaemonType, Mgr
from tests.fakes import facts

URLS = {"a": "http://192.0.2.1:9283/", "b": "http://192.0.2.2:9283/"}


def mgr_map(active, *standbys):
    """Return the mgr map with this active mgr ("" for none) and these standbys."""
    services = {"prometheus": URLS[active]} if active else {}
    return Mgr(available=bool(active), active=active, standbys=standbys, services=services)


def mgr_status_section(found, previous, **view):
    """Return the mgr section of the status, given the mgr map `found` and the previous section."""
    cluster_facts = facts.with_changes(
        facts.healthy_cluster(), cluster=facts.ceph_state(mgr=found, **view)
    )
    return mgr_report.report(cluster_facts, previous)


def test_a_mgr_that_ceph_still_lists_is_named_if_its_host_is_off():
    cluster_facts = facts.with_changes(facts.healthy_cluster(), facts.unreachable_host("store-b"))

    assert mgr_report.report(cluster_facts, {})["unreachable"] == ["b"]


def test_the_urls_follow_the_active_mgr_and_stay_while_there_is_none():
    first = mgr_status_section(mgr_map("a", "b"), {})
    assert first == {
        "active": "a",
        "available": True,
        "host": "store-a",
        "services": {"prometheus": URLS["a"]},
        "standbys": ["b"],
    }

    second = mgr_status_section(mgr_map("b", "a"), first)
    assert (second["active"], second["host"]) == ("b", "store-b")
    assert second["services"] == {"prometheus": URLS["b"]}
    assert second["standbys"] == ["a"]

    third = mgr_status_section(mgr_map(""), second)
    assert third == {**second, "available": False}

    fourth = mgr_status_section(mgr_map("a"), third)
    assert (fourth["active"], fourth["available"]) == ("a", True)
    assert "standbys" not in fourth


def test_a_single_mgr_is_active_from_the_start():
    assert mgr_status_section(mgr_map("a"), {})["active"] == "a"


def test_before_the_first_mgr_there_are_no_urls():
    assert mgr_status_section(mgr_map(""), {}) == {}


@pytest.mark.parametrize("view", [{"unanswered": ("mgr",)}])
def test_a_missing_answer_of_ceph_changes_nothing(view):
    before = mgr_status_section(mgr_map("a", "b"), {})
    assert mgr_status_section(mgr_map(""), before, **view) == before
    assert (
        mgr_report.report(facts.with_changes(facts.healthy_cluster(), cluster=None), before)
        == before
    )


def test_the_host_is_that_of_the_active_mgr():
    cluster_facts = facts.with_daemon_fields(
        facts.healthy_cluster(), "store-a", DaemonType.MGR, active="inactive"
    )
    assert "host" not in mgr_report.report(cluster_facts, {})


@pytest.mark.parametrize(
    ("failed", "expected"),
    [
        (["dashboard"], ["prometheus"]),
        (["dashboard", "prometheus"], []),
        (["dashboard", "balancer"], ["prometheus"]),
        (["devicehealth", "balancer"], ["dashboard", "prometheus"]),
    ],
)
def test_the_url_of_a_failed_module_is_not_published(failed, expected):
    details = [{"message": f"Module '{name}' has failed: no socket"} for name in failed]
    message = details[0]["message"] if len(failed) == 1 else "2 mgr modules have failed"
    summary = {"summary": {"message": message, "count": len(failed)}}
    answers = {
        "status": {"health": {"checks": {"MGR_MODULE_ERROR": summary}}},
        "health": {"checks": {"MGR_MODULE_ERROR": {**summary, "detail": details}}},
    }
    client = SimpleNamespace(command=lambda command, **_arguments: answers[command])
    mgr = Mgr(available=True, active="a", services={"dashboard": "/", "prometheus": "/"})

    section = mgr_status_section(mgr, {}, status=failed_modules.status_with_details(client))

    assert list(section.get("services", {})) == expected
