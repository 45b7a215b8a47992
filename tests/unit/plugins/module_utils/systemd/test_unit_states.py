"""Test how the states of Ceph's units are read from `systemctl show`.

A unit is `awaits_restart` while it waits for its automatic restart, and `wanted` unless it is both
disabled and inactive. `started` is in seconds of the monotonic clock.
"""

from pathlib import Path

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import child
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.shared import daemon_types
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.systemd import unit_states
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.systemd.supervisor import (
    SUPERVISOR,
)

SYSTEMCTL_OUTPUT = """\
Id=ceph-mon@a.service
LoadState=loaded
ActiveState=active
UnitFileState=enabled
ExecMainStartTimestampMonotonic=120500000

Id=ceph-osd@3.service
LoadState=loaded
ActiveState=activating
SubState=auto-restart
UnitFileState=disabled

Id=ceph-mgr@b.service
LoadState=not-found
ActiveState=inactive
UnitFileState=

Id=ssh.service
ActiveState=active
"""


def test_states() -> None:
    units = unit_states.parse(SYSTEMCTL_OUTPUT)
    assert units == {
        "ceph-mon@a.service": unit_states.Unit(active="active", enabled=True, started=120.5),
        "ceph-osd@3.service": unit_states.Unit(
            active="activating", enabled=False, awaits_restart=True
        ),
        "ceph-mgr@b.service": unit_states.Unit(active="inactive", enabled=False),
    }
    assert [unit.wanted for unit in units.values()] == [True, True, False]


def test_how_long_a_unit_has_run(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(unit_states.time, "monotonic", lambda: 180.75)
    assert unit_states.Unit("active", enabled=True, started=120.5).running_seconds() == 60.2
    assert unit_states.Unit("failed", enabled=True, started=120.5).running_seconds() == -1
    assert unit_states.Unit("active", enabled=True).running_seconds() == -1


def test_empty_output_has_no_units() -> None:
    assert unit_states.parse("") == {}


def test_names_and_identities() -> None:
    assert daemon_types.parse_unit_name(SUPERVISOR.unit("osd", "12")) == ("osd", "12")
    assert daemon_types.parse_unit_name("ceph-mon@host-a.example.service") == (
        "mon",
        "host-a.example",
    )
    assert daemon_types.parse_unit_name("ceph-mon.target") is None
    assert daemon_types.parse_unit_name("ceph-crash@x.service") is None


def test_enabled_units_are_found_without_systemd(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    wants = tmp_path / "ceph-mon.target.wants"
    wants.mkdir()
    (wants / "ceph-mon@a.service").symlink_to("/nowhere")
    (wants / "ceph-crash@a.service").symlink_to("/nowhere")
    monkeypatch.setattr(unit_states, "ETC", tmp_path)
    assert unit_states.enabled_names() == {"ceph-mon@a.service"}


def test_one_command_covers_all_units(monkeypatch: pytest.MonkeyPatch) -> None:
    commands: list[list[str]] = []

    def output(command: list[str], _seconds: float) -> tuple[int, str, str]:
        commands.append(command)
        return 0, SYSTEMCTL_OUTPUT, ""

    monkeypatch.setattr(child, "run_with_timeout", output)
    assert len(unit_states.show(["ceph-mon@a.service", "ceph-osd@3.service"])) == 3
    (command,) = commands
    assert command[command.index("--") + 1 :] == [
        "ceph-mon@a.service",
        "ceph-osd@3.service",
        "ceph-mon@*.service",
        "ceph-mgr@*.service",
        "ceph-osd@*.service",
        "ceph-mds@*.service",
        "ceph-radosgw@rgw.*.service",
        "ceph-rbd-mirror@rbd-mirror.*.service",
        "cephfs-mirror@*.service",
        "ceph-nfs@*.service",
    ]


@pytest.mark.parametrize("failure", ["missing", "hangs", "refuses"])
def test_a_failure_of_systemd_does_not_mean_inactive(
    monkeypatch: pytest.MonkeyPatch, failure: str
) -> None:
    def output(_command: list[str], _seconds: float) -> tuple[int, str, str]:
        if failure == "missing":
            raise FileNotFoundError(2, "No such file", "systemctl")
        if failure == "hangs":
            raise TimeoutError("no answer within 10 s")
        return 1, "", "System has not been booted with systemd as init system"

    monkeypatch.setattr(child, "run_with_timeout", output)
    with pytest.raises(unit_states.UnitsError, match="systemctl"):
        unit_states.show([])
