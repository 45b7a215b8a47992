"""Test how units are parsed and waited for. `wait_running` returns the units that do not run."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from unittest.mock import Mock

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.systemd import systemctl
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.systemd.systemctl import Unit

SYSTEMCTL_OUTPUT = """\
Id=ceph-osd@1.service
LoadState=loaded
ActiveState=active
SubState=running
UnitFileState=enabled
NeedDaemonReload=yes
NRestarts=3
Result=success
"""
RUNNING_UNIT = Unit(name="u", loaded=True, active="active", sub="running")
STARTING = replace(RUNNING_UNIT, active="activating", sub="start-pre")
RETRYING = replace(RUNNING_UNIT, active="activating", sub="auto-restart")


def test_the_output_of_systemctl_is_read() -> None:
    unit = systemctl.parse(SYSTEMCTL_OUTPUT)
    assert (unit.running, unit.enabled, unit.needs_reload, unit.restarts) == (True, True, True, 3)


def test_a_target_runs_without_a_process() -> None:
    assert systemctl.parse("Id=ceph.target\nActiveState=active\nSubState=active\n").running


def test_a_unit_between_two_tries_does_not_run() -> None:
    assert not RETRYING.running


def test_incomplete_output_is_accepted() -> None:
    assert systemctl.parse("Id=x\nNRestarts=[not set]\n").restarts == 0


class Script:
    """A fake query of systemd units that returns the given states in order.

    The last state is repeated.
    """

    def __init__(self, *states: Unit) -> None:
        self._states = list(states)

    def __call__(self, units: Sequence[str]) -> Mapping[str, Unit]:
        state = self._states.pop(0) if len(self._states) > 1 else self._states[0]
        return dict.fromkeys(units, state)


@pytest.fixture(autouse=True)
def no_poll_pause(monkeypatch: pytest.MonkeyPatch) -> None:
    """Remove the pause between two polls."""
    monkeypatch.setattr(systemctl, "_PAUSE", 0)


def test_a_slow_start_is_waited_for() -> None:
    assert systemctl.wait_running(["u"], 5, Script(STARTING, STARTING, RUNNING_UNIT)) == {}


def test_a_second_try_may_succeed() -> None:
    assert (
        systemctl.wait_running(
            ["u"], 5, Script(STARTING, RETRYING, replace(RUNNING_UNIT, restarts=1))
        )
        == {}
    )


def test_two_failed_starts_end_the_wait() -> None:
    twice = replace(RETRYING, restarts=2)
    assert systemctl.wait_running(["u"], 60, Script(STARTING, twice)) == {"u": twice}


def test_earlier_restarts_do_not_count() -> None:
    assert (
        systemctl.wait_running(["u"], 5, Script(replace(STARTING, restarts=7), RUNNING_UNIT)) == {}
    )


def test_a_failed_unit_is_not_waited_for() -> None:
    failed = replace(RUNNING_UNIT, active="failed", sub="failed")
    assert systemctl.wait_running(["u"], 60, Script(failed)) == {"u": failed}


def test_the_time_is_limited(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(systemctl, "_PREPARING_SECONDS", 0.05)
    assert systemctl.wait_running(["u"], 0.05, Script(STARTING)) == {"u": STARTING}
    assert systemctl.wait_running(["u"], 0.05, Script(RETRYING)) == {"u": RETRYING}


def test_the_time_starts_after_the_commands_before_a_start(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """The time spent in ExecStartPre does not count against the timeout of 60 seconds."""
    clock = iter(range(0, 10_000, 50))
    monkeypatch.setattr(systemctl.time, "monotonic", lambda: float(next(clock)))
    assert systemctl.wait_running(["u"], 60, Script(*[STARTING] * 9, RUNNING_UNIT)) == {}


TRIMMING = [
    "-1 sync log trim: WARNING: Cluster is is misconfigured!  Zonegroup s3  has no endpoints!",
    "-1 sync log trim: ERROR: Cluster is is misconfigured!  Zone s3  has no endpoints!",
    "-1 sync log trim: ERROR: Cluster is is misconfigured! Refusing to trim.",
    "-1 sync log trim: Bailing out of trim thread!",
]
CAUSE = ["-1 failed to use ssl_certificate=/a.pem", "-1 ERROR: failed initializing frontend"]


@pytest.mark.parametrize(
    ("journal", "quoted"),
    [
        (["old", "started", *CAUSE], ["started", *CAUSE]),
        (["old", "started", *TRIMMING, *CAUSE], ["started", *CAUSE]),
        (["old", "started", *CAUSE, *TRIMMING], ["started", *CAUSE]),
        (TRIMMING, ["its journal is empty"]),
    ],
)
def test_an_rgws_complaints_about_endpoints_give_way_to_the_cause(
    monkeypatch: pytest.MonkeyPatch, journal: list[str], quoted: list[str]
) -> None:
    def journalctl(command: list[str], **_: object) -> Mock:
        count = int(command[command.index("--lines") + 1])
        return Mock(stdout="\n".join(journal[-count:]).encode())

    monkeypatch.setattr(systemctl.subprocess, "run", journalctl)

    assert systemctl.journal_tail("u", most=3).splitlines() == quoted
