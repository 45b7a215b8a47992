import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.daemon import (
    daemon_upgrade,
    running_version,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.systemd import (
    supervisor,
    systemctl,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_systemd_upgrade


@pytest.fixture
def systemctl_calls(monkeypatch):
    """Return a list that collects the systemctl calls.

    osd.0 is already upgraded. osd.2 does not come back after its restart.
    """
    recorded_calls = []

    def version(_kind, osd):
        new = osd == "0" or f"restart ceph-osd@{osd}.service" in recorded_calls
        return "20.2.4" if new and osd != "2" else "18.2.7"

    def control(verb, units, *_options, **_limits):
        recorded_calls.extend(f"{verb} {unit}" for unit in units)

    monkeypatch.setattr(running_version, "ask_daemon", version)
    monkeypatch.setattr(supervisor.SUPERVISOR, "version", lambda _errors: "20.2.4")
    monkeypatch.setattr(systemctl, "run", control)
    monkeypatch.setattr(systemctl, "show", lambda _units: {})
    monkeypatch.setattr(systemctl, "wait_running", lambda _units, _seconds: {})
    monkeypatch.setattr(systemctl, "journal_tail", lambda _unit: "bad label")
    monkeypatch.setattr(daemon_upgrade, "_STOP_SECONDS", 0)
    return recorded_calls


def test_only_an_old_daemon_restarts_and_only_once(run_module, systemctl_calls):
    assert run_module(ceph_systemd_upgrade, daemons=["osd.0", "osd.1"])["changed"]
    assert not run_module(ceph_systemd_upgrade, daemons=["osd.0", "osd.1"])["changed"]
    assert systemctl_calls == ["reset-failed ceph-osd@1.service", "restart ceph-osd@1.service"]


@pytest.mark.parametrize("state", ["auto-restart", "running", "dead"])
def test_only_ended_starts_nothing_that_systemd_would_not_start(
    run_module, systemctl_calls, monkeypatch, state
):
    """With `only_ended`, the module starts only a unit that waits for its automatic restart."""
    unit = systemctl.Unit("ceph-mgr@a.service", sub=state)
    monkeypatch.setattr(systemctl, "show", lambda _units: {unit.name: unit})
    result = run_module(ceph_systemd_upgrade, daemons=["mgr.a"], only_ended=True, wait=0)
    assert result["changed"] is bool(systemctl_calls) is (state == "auto-restart")


def test_check_mode_restarts_nothing(run_module, systemctl_calls):
    assert run_module(ceph_systemd_upgrade, check=True, daemons=["osd.1"])["changed"]
    assert systemctl_calls == []


@pytest.mark.usefixtures("systemctl_calls")
def test_a_daemon_that_does_not_start_is_named_with_its_journal(run_module):
    result = run_module(ceph_systemd_upgrade, daemons=["osd.2"], wait=0)
    assert result["msg"] == "ceph-osd@2.service does not run the installed version: bad label"
