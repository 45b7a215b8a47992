"""Test how the module enables, disables and restarts mgr modules.

`patience` is a timeout in seconds, and `serves` is the address on which a mgr module must listen. A
list of `Answer` objects gives successive answers to a command; `timeout_answer()` is a timeout.
"""

import errno

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
    CephError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_mgr_module

from tests.unit.plugins.modules.conftest import Answer, timeout_answer

MODULE_LISTING = {
    "enabled_modules": ["iostat", "restful"],
    "always_on_modules": ["balancer"],
    "disabled_modules": [{"name": "prometheus"}],
}
UNKNOWN = CephError(errno.ENOENT, "all mgr daemons do not support module 'prometheus'")


@pytest.fixture(autouse=True)
def cluster_with_a_mgr(ceph, monkeypatch: pytest.MonkeyPatch) -> None:
    ceph.answers["mgr module ls"] = MODULE_LISTING
    ceph.answers["mgr dump"] = {"available": True, "active_gid": 1}
    monkeypatch.setattr(ceph_mgr_module, "_PAUSE", 0)


def test_only_modules_that_differ_are_changed(run_module, ceph) -> None:
    wanted = [
        {"name": "iostat", "enabled": True},
        {"name": "balancer", "enabled": True},
        {"name": "prometheus", "enabled": True},
        {"name": "restful", "enabled": False},
        {"name": "dashboard", "enabled": False},
    ]
    result = run_module(ceph_mgr_module, modules=wanted)
    assert (result["enabled"], result["disabled"]) == (["prometheus"], ["restful"])
    assert ceph.changes() == [
        ("mgr module enable", {"module": "prometheus"}),
        ("mgr module disable", {"module": "restful"}),
    ]


def test_an_active_module_is_not_turned_on_again(run_module, ceph) -> None:
    assert run_module(ceph_mgr_module, modules=[{"name": "iostat"}])["changed"] is False
    assert ceph.changes() == []


def test_before_the_first_mgr_modules_are_forced_on(run_module, ceph) -> None:
    ceph.answers["mgr dump"] = {"available": False}
    run_module(ceph_mgr_module, modules=[{"name": "prometheus"}])
    assert ceph.changes() == [("mgr module enable", {"module": "prometheus", "force": True})]


@pytest.mark.parametrize(
    ("available", "wanted"),
    [(False, {"name": "prometheus"}), (True, {"name": "iostat", "restart": True})],
)
def test_pacific_needs_force_as_a_text(run_module, ceph, available, wanted) -> None:
    ceph.answers["mgr dump"] = {"available": available}
    refused = CephError(errno.EINVAL, "bad or missing field 'force'")
    ceph.answers["mgr module enable"] = [Answer(refused), Answer("")]
    assert run_module(ceph_mgr_module, modules=[wanted])["changed"]
    assert ceph.changes()[-1][1]["force"] == "--force"


def test_a_module_that_is_newer_than_the_mgrs_is_forced_on(run_module, ceph) -> None:
    run_module(ceph_mgr_module, modules=[{"name": "prometheus", "force": True}])
    assert ceph.changes() == [("mgr module enable", {"module": "prometheus", "force": True})]


def test_an_unknown_module_is_tried_again(run_module, ceph) -> None:
    ceph.answers["mgr module enable"] = [Answer(UNKNOWN), Answer(UNKNOWN), Answer("")]
    assert run_module(ceph_mgr_module, modules=[{"name": "prometheus"}])["changed"]
    assert len(ceph.changes()) == 3


def test_the_time_for_new_tries_is_limited(run_module, ceph) -> None:
    ceph.answers["mgr module enable"] = UNKNOWN
    result = run_module(ceph_mgr_module, modules=[{"name": "prometheus"}], patience=0)
    assert "do not support" in result["msg"]


def test_another_error_is_final(run_module, ceph) -> None:
    ceph.answers["mgr module enable"] = CephError(errno.EACCES, "access denied")
    result = run_module(ceph_mgr_module, modules=[{"name": "prometheus"}])
    assert result["msg"] == "mgr module prometheus: access denied"
    assert len(ceph.changes()) == 1


def test_check_mode(run_module, ceph) -> None:
    result = run_module(ceph_mgr_module, check=True, modules=[{"name": "prometheus"}])
    assert (result["changed"], ceph.changes()) == (True, [])


@pytest.fixture
def no_waiting(monkeypatch: pytest.MonkeyPatch) -> None:
    """Do not wait for a mgr module to move to its new address by itself."""
    monkeypatch.setattr(ceph_mgr_module, "_MOVING_SECONDS", 0)


SERVING = {"available": True, "active_gid": 1, "services": {"iostat": "http://10.0.0.1:9283/"}}


@pytest.mark.parametrize(
    ("url", "place", "restarts"),
    [
        ("http://10.0.0.1:9283/", {"port": 9283}, False),
        ("http://10.0.0.1:9283/", {"port": "9283"}, False),
        ("http://10.0.0.1:9283/", {"port": 9284}, True),
        ("http://[2001:db8::1]:9283/", {"port": 9283}, False),
        ("https://10.0.0.1:8443/ceph/", {"port": 8443, "scheme": "https", "path": "/ceph/"}, False),
        ("https://10.0.0.1:8443/", {"port": 8443, "scheme": "https", "path": "/ceph/"}, True),
        ("http://10.0.0.1:8443/", {"port": 8443, "scheme": "https"}, True),
        ("", {"port": 8443}, False),
        ("http://10.0.0.1:9283/", {}, False),
    ],
)
@pytest.mark.usefixtures("no_waiting")
def test_a_module_with_another_address_is_restarted(run_module, ceph, url, place, restarts) -> None:
    ceph.answers["mgr dump"] = {**SERVING, "services": {"iostat": url} if url else {}}
    result = run_module(ceph_mgr_module, modules=[{"name": "iostat", "serves": place}])
    assert result["restarted"] == (["iostat"] if restarts else [])
    assert [prefix for prefix, _ in ceph.changes()] == (
        ["mgr module disable", "mgr module enable"] if restarts else []
    )


def test_a_module_that_corrects_its_address_is_left_alone(run_module, ceph) -> None:
    moved = {**SERVING, "services": {"iostat": "http://10.0.0.1:9999/"}}
    ceph.answers["mgr dump"] = [Answer(SERVING), Answer(SERVING), Answer(moved)]
    wanted = [{"name": "iostat", "serves": {"port": 9999}}]
    assert run_module(ceph_mgr_module, modules=wanted)["changed"] is False


def test_a_module_is_turned_on_after_the_mgr_noticed_that_it_was_off(run_module, ceph) -> None:
    no_mgr, mgr_without_services = (
        Answer({"available": False}),
        Answer({"available": True, "active_gid": 2}),
    )
    ceph.answers["mgr dump"] = [
        Answer(SERVING),
        Answer(SERVING),
        no_mgr,
        no_mgr,
        mgr_without_services,
        Answer(SERVING),
    ]
    run_module(ceph_mgr_module, modules=[{"name": "iostat", "restart": True}])
    sent = [prefix for prefix, _ in ceph.sent if prefix != "mgr module ls"]
    until_noticed, until_back = ["mgr dump"] * 2, ["mgr dump"] * 3
    turned = ["mgr module disable", *until_noticed, "mgr module enable"]
    assert sent == ["mgr dump", *turned, *until_back]


def test_a_lost_answer_does_not_leave_a_restarted_module_off(run_module, ceph) -> None:
    restarted = Answer({**SERVING, "active_gid": 2})
    ceph.answers["mgr dump"] = [
        Answer(SERVING),
        timeout_answer(),
        restarted,
        timeout_answer(),
        restarted,
    ]
    assert run_module(ceph_mgr_module, modules=[{"name": "iostat", "restart": True}])["restarted"]
    assert [prefix for prefix, _ in ceph.changes()] == ["mgr module disable", "mgr module enable"]
    assert ceph.connections == 3


def test_the_wait_for_a_restarted_module_is_limited(run_module, ceph) -> None:
    ceph.answers["mgr dump"] = [Answer(SERVING), Answer({"available": False})]
    wanted = [{"name": "iostat", "restart": True}]
    assert run_module(ceph_mgr_module, modules=wanted, patience=0.05)["restarted"] == ["iostat"]


def test_only_an_active_module_of_an_active_mgr_is_restarted(run_module, ceph) -> None:
    ceph.answers["mgr dump"] = {"available": False}
    modules = [{"name": "iostat", "restart": True}]
    assert run_module(ceph_mgr_module, modules=modules)["changed"] is False
    ceph.answers["mgr dump"] = SERVING
    modules = [{"name": "dashboard", "restart": True, "enabled": False}]
    assert run_module(ceph_mgr_module, modules=modules)["changed"] is False
