import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import (
    managed_file,
    program,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import (
    ceph_systemd_key,
    ceph_systemd_restart,
)


@pytest.fixture
def systemctl_calls(monkeypatch):
    """Return a list that collects the systemctl calls, shortened as in "restart 0".

    osd.0 runs, the unit of osd.1 is not loaded, and osd.2 cannot start.
    """
    calls = []

    def systemctl(argv, _seconds):
        if argv[1] == "show":
            state = "active" if argv[-1] == "ceph-osd@0.service" else "inactive"
            return f"Id={argv[-1]}\nActiveState={state}\nSubState=running"
        calls.append(" ".join(argv[1:]).replace("ceph-osd@", "").removesuffix(".service"))
        if calls[-1] in {"reset-failed 1", "restart 2"}:
            raise managed_file.HostError(calls[-1])
        return ""

    monkeypatch.setattr(program, "run", systemctl)
    return calls


def osd_daemons(numbers):
    """Return the module's `daemons`, with one OSD for each digit of `numbers`."""
    return [{"type": "osd", "id": number} for number in numbers]


def test_the_count_of_starts_is_reset_before_each_restart(run_module, systemctl_calls):
    assert run_module(ceph_systemd_restart, daemons=osd_daemons("01"))["changed"]
    assert systemctl_calls == ["reset-failed 0", "restart 0", "reset-failed 1", "restart 1"]


def test_no_daemon_stops_after_one_has_failed(run_module, systemctl_calls):
    assert (
        run_module(ceph_systemd_restart, daemons=osd_daemons("20"))["msg"]
        == systemctl_calls[-1]
        == "restart 2"
    )


def test_check_mode_restarts_nothing(run_module, systemctl_calls):
    assert run_module(ceph_systemd_restart, check=True, daemons=osd_daemons("0"))["changed"]
    assert systemctl_calls == []


def test_a_new_key_starts_no_stopped_daemon(run_module, systemctl_calls):
    run_module(ceph_systemd_key, restarts=["osd.0", "osd.1"])
    assert systemctl_calls == ["reset-failed 0", "restart 0"]
