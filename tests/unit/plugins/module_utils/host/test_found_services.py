"""Test the facts about the crash collector and log rotation.

`record` is the configuration hash in a service's state file. `drifted` lists the files that have
changed since the setup.
"""

import json
import os
import signal
import subprocess
from pathlib import Path

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import child, records
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.host import found_services

SYSTEMCTL_OUTPUT = """Id=ceph-crash.service
LoadState=loaded
ActiveState=active
UnitFileState=enabled

Id=ceph-orchestrator-logrotate.timer
LoadState=not-found
ActiveState=inactive
UnitFileState=
"""


@pytest.fixture
def systemctl_answer(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> list[tuple[int, str, str]]:
    """Return a list whose one item is the exit code, stdout and stderr of `systemctl show`."""
    answer = [(0, SYSTEMCTL_OUTPUT, "")]
    monkeypatch.setattr(child, "run_with_timeout", lambda _command, _seconds: answer[0])
    monkeypatch.setattr(records, "FOLDER", tmp_path)
    monkeypatch.setattr(found_services, "CRASH_KEYRING", tmp_path / "keyring")
    monkeypatch.setattr(found_services, "_has_program", lambda name: name == "logrotate")
    return answer


def test_both_services_are_found(
    systemctl_answer: list[tuple[int, str, str]], tmp_path: Path
) -> None:
    (tmp_path / "service.crash.json").write_text('{"record": "r", "files": {"/nowhere": "x"}}')
    (tmp_path / "keyring").touch()
    errors: list[str] = []
    crash, logrotate = found_services.collect(errors)
    assert crash == {
        "name": "crash",
        "installed": True,
        "active": "active",
        "enabled": True,
        "unit": "ceph-crash.service",
        "uptime": -1.0,
        "not_serving": "",
        "keyring": True,
        "record": "r",
        "described": {},
        "drifted": ["/nowhere: missing"],
        "stays": [],
    }
    assert (logrotate["installed"], logrotate["active"]) == (True, "inactive")
    assert (logrotate["enabled"], logrotate["record"]) == (False, "")
    assert errors == []


@pytest.mark.usefixtures("systemctl_answer")
def test_what_others_had_before_is_told(tmp_path: Path) -> None:
    """`stays` lists the unit and the keyring that were there before our setup."""
    keyring = tmp_path / "keyring"
    keyring.write_text("[client.crash]\n")
    (tmp_path / "service.crash.json").write_text('{"record": "r", "files": {}, "was_on": true}')
    not_written_by_us = {"wrote": "", "before": None}
    (tmp_path / "keyring.crash.json").write_text(json.dumps({str(keyring): not_written_by_us}))

    crash, _ = found_services.collect([])

    assert crash["stays"] == ["ceph-crash.service", str(keyring)]


def test_a_failure_of_systemd_is_reported(systemctl_answer: list[tuple[int, str, str]]) -> None:
    systemctl_answer[0] = (1, "", "no bus\n")
    errors: list[str] = []
    assert found_services.collect(errors) == []
    assert errors == ["systemctl show failed (1): no bus"]


def test_a_frozen_process_does_not_serve(systemctl_answer: list[tuple[int, str, str]]) -> None:
    with subprocess.Popen(["/bin/sleep", "60"]) as process:
        systemctl_answer[0] = (0, f"MainPID={process.pid}\n{SYSTEMCTL_OUTPUT}", "")
        before = found_services.collect([])[0]["not_serving"]
        process.send_signal(signal.SIGSTOP)
        os.waitpid(process.pid, os.WUNTRACED)
        after = found_services.collect([])[0]["not_serving"]
        process.kill()
    assert (before, after) == ("", "its process is stopped by a signal")
