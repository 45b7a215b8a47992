"""Test the setup of a host's services: the crash collector and log rotation.

A record is a service's state file. Its `was_on` says whether the unit was on before our setup, and
`as_found` asks a removal to restore that. In the changes, `records` and `first_records` are the
state files to write, and `forget` those to delete.
"""

import json
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import records
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common.managed_file import (
    HostError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.daemon import service_setup
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.systemd import systemctl

PLAIN_SERVICE = {
    "state": "present",
    "record": "r",
    "unit": "",
    "command": [],
    "every": 900,
    "resources": {},
    "files": [],
    "folders": [],
}
CRASH = {**PLAIN_SERVICE, "name": "crash", "unit": "ceph-crash.service"}
RULES = {"path": "/etc/logrotate.d/00-x", "content": "rules\n", "mode": "0644"}
LOGS = {
    **PLAIN_SERVICE,
    "name": "logrotate",
    "command": ["/usr/sbin/logrotate", "/a b"],
    "files": [RULES],
}
DROP_IN = "/etc/systemd/system/ceph-crash.service.d/orchestrator.conf"
TIMER = "ceph-orchestrator-logrotate.timer"


def active_units(*names: str) -> dict[str, systemctl.Unit]:
    """Return these units as active and enabled."""
    return {
        name: systemctl.Unit(name, loaded=True, active="active", sub="waiting", enabled=True)
        for name in names
    }


def service_changes(entry: dict[str, Any], **state: Any) -> service_setup.Changes:
    """Return the changes for the service `entry` on a host whose units run, except for `state`.

    `files` are the outdated files, `present` the state files and unwanted files that exist, and
    `foreign` the folders that are missing or not owned by ceph.
    """
    host_state = service_setup.State(
        **{"units": active_units("ceph-crash.service", TIMER), **state}
    )
    return service_setup.difference(host_state, [service_setup.parse(entry)])


def test_a_packaged_unit_gets_a_drop_in_only_for_limits() -> None:
    assert service_setup.parse(CRASH).units() == ()
    (file,) = service_setup.parse(
        {**CRASH, "resources": {"memory_limit": 7, "cpu_limit": 0}}
    ).units()
    assert file.path == DROP_IN
    assert file.content.endswith("[Service]\nMemoryMax=7\n")


def test_a_command_becomes_a_service_and_its_timer() -> None:
    run, timer = service_setup.parse(LOGS).units()
    assert run.path == "/etc/systemd/system/ceph-orchestrator-logrotate.service"
    assert 'ExecStart="/usr/sbin/logrotate" "/a b"\n' in run.content
    assert timer.path == f"/etc/systemd/system/{TIMER}"
    assert "OnUnitInactiveSec=900\n" in timer.content


def test_a_new_service_is_written_enabled_and_started() -> None:
    service = service_setup.parse(LOGS)
    planned = service_changes(
        LOGS, units={TIMER: systemctl.Unit(TIMER)}, files=service.wanted_files()
    )
    assert planned.files == list(service.wanted_files())
    assert (planned.enable, planned.restart, planned.reload) == ([TIMER], [TIMER], True)
    assert [file.path for file in planned.state_files] == [
        "/var/lib/ceph-orchestrator/service.logrotate.json"
    ]


def test_only_a_changed_timer_is_restarted() -> None:
    rules, _, timer = service_setup.parse(LOGS).wanted_files()
    assert service_changes(LOGS, files=[timer]).restart == [TIMER]
    planned = service_changes(LOGS, files=[rules])
    assert (planned.restart, planned.reload) == ([], False)


def test_the_drop_in_of_removed_limits_is_removed_without_a_restart() -> None:
    planned = service_changes(CRASH, existing_paths=frozenset({DROP_IN}))
    assert (planned.remove, planned.reload, planned.restart) == ([DROP_IN], True, [])


def test_a_folder_with_another_owner_is_given_to_ceph() -> None:
    posted = "/var/lib/ceph/crash/posted"
    entry = {**CRASH, "folders": [posted]}
    assert service_changes(entry, folders_to_own=frozenset({posted})).folders == [posted]
    assert service_changes(entry).folders == []


def test_an_absent_service_is_removed_completely() -> None:
    service = service_setup.parse({**LOGS, "state": "absent"})
    paths = {*service.paths_to_remove(), service.state_file_path}
    planned = service_changes({**LOGS, "state": "absent"}, existing_paths=frozenset(paths))
    assert planned.stop == [TIMER]
    assert {*planned.remove, *planned.state_files_to_delete} == paths
    assert planned.reload
    again = service_changes({**LOGS, "state": "absent"}, units={TIMER: systemctl.Unit(TIMER)})
    assert again.actions() == []


@pytest.mark.parametrize(
    ("as_found", "was_on", "stopped"),
    [
        (True, True, []),
        (True, False, ["ceph-crash.service"]),
        # The service was set up before the orchestrator stored the original state of units.
        (True, None, ["ceph-crash.service"]),
        (False, True, ["ceph-crash.service"]),
    ],
)
def test_a_unit_that_was_on_before_goes_on_when_it_is_left_as_found(
    *, as_found: bool, was_on: bool | None, stopped: list[str]
) -> None:
    service = service_setup.parse(CRASH)
    gone = {**CRASH, "state": "absent", "as_found": as_found}
    existing_paths = [
        DROP_IN,
        service.state_file_path,
        "/var/lib/ceph-orchestrator/keyring.crash.json",
    ]
    planned = service_changes(
        gone, was_on={"crash": was_on}, existing_paths=frozenset(existing_paths)
    )
    assert planned.stop == stopped
    assert [*planned.remove, *planned.state_files_to_delete] == existing_paths


@pytest.mark.parametrize("on", [True, False])
def test_how_a_packaged_unit_was_found_is_noted_before_it_is_changed(
    *, on: bool, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    monkeypatch.setattr(records, "FOLDER", tmp_path)
    units = active_units("ceph-crash.service") if on else {}
    (note,) = service_changes(CRASH, units=units).first_state_files
    assert json.loads(note.content)["was_on"] is on
    Path(note.path).write_text(note.content)
    assert records.read("service", "crash").was_on_before_setup is on


def test_a_record_keeps_how_the_unit_was_found_or_that_nobody_noted_it() -> None:
    service = service_setup.parse(CRASH)
    existing_paths = frozenset({service.state_file_path})
    (known,) = service_changes(
        CRASH, was_on={"crash": False}, existing_paths=existing_paths
    ).state_files
    (unknown,) = service_changes(CRASH, existing_paths=existing_paths).state_files
    assert json.loads(known.content)["was_on"] is False
    assert "was_on" not in json.loads(unknown.content)


def test_a_unit_that_is_not_installed_is_refused_before_anything_is_done() -> None:
    state = service_setup.State(units={"ceph-crash.service": systemctl.Unit("ceph-crash.service")})
    with pytest.raises(HostError, match=r"knows no ceph-crash\.service"):
        service_setup.check(state, [service_setup.parse(CRASH)])
    service_setup.check(state, [service_setup.parse({**CRASH, "state": "absent"})])


def test_the_diff_shows_the_changes() -> None:
    shown = service_setup.diff(
        service_changes({**LOGS, "state": "absent"}, existing_paths=frozenset({"/x"}))
    )
    assert shown == [{"before": {TIMER: "running"}, "after": {TIMER: "stopped"}}]
