import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import program
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.systemd import systemctl
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_systemd_service

UNIT = "ceph-crash.service"
CRASH = {"name": "crash", "unit": UNIT, "record": "r"}


@pytest.fixture(autouse=True)
def host(monkeypatch: pytest.MonkeyPatch) -> dict[str, systemctl.Unit]:
    """Simulate a host whose crash service is installed but inactive. Return its units by name."""
    units = {UNIT: systemctl.Unit(UNIT, loaded=True, active="inactive")}
    monkeypatch.setattr(systemctl, "show", lambda names: {name: units[name] for name in names})
    monkeypatch.setattr(program, "require", lambda _names: None)
    return units


def test_check_mode_lists_the_actions(run_module) -> None:
    result = run_module(ceph_systemd_service, check=True, services=[CRASH])
    assert result["changed"] is True
    assert result["actions"] == [
        "write /var/lib/ceph-orchestrator/service.crash.json",
        f"enable {UNIT}",
        f"start {UNIT}",
    ]
    assert result["diff"][-1] == {"before": {UNIT: "inactive"}, "after": {UNIT: "running"}}


def test_an_unknown_unit_is_refused(run_module, host) -> None:
    host[UNIT] = systemctl.Unit(UNIT)
    result = run_module(ceph_systemd_service, services=[CRASH])
    assert result["msg"] == f"systemd knows no {UNIT}: is the package ceph-base installed?"


def test_a_missing_service_needs_no_removal(run_module, host) -> None:
    host[UNIT] = systemctl.Unit(UNIT)
    result = run_module(ceph_systemd_service, services=[{**CRASH, "state": "absent"}])
    assert (result["changed"], result["actions"]) == (False, [])
