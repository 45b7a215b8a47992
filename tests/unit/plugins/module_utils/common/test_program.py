import json
from pathlib import Path

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import program
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common.managed_file import (
    HostError,
)

KEY = "AQAASYNTHETICMARKERAAAAAAAAAAAAAAAAAAAA=="


def test_output_is_returned() -> None:
    assert program.run(["sh", "-c", "echo $GREETING"], 5, {"GREETING": "hello"}) == "hello\n"


def test_an_error_has_the_programs_last_lines_without_keys() -> None:
    script = f"for i in $(seq 20); do echo line $i >&2; done; echo {KEY} >&2; exit 3"
    with pytest.raises(program.ProgramError) as caught:
        program.run(["sh", "-c", script], 5)
    text = str(caught.value)
    assert "rc 3" in text
    assert "line 20" in text
    assert "line 3\n" not in text.partition("rc 3")[2]
    assert "SYNTHETIC" not in text.partition("rc 3")[2]


def test_the_time_is_limited() -> None:
    with pytest.raises(HostError, match="not finished"):
        program.run(["sleep", "10"], 0.1)


def test_all_missing_programs_are_named_with_their_packages(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(program, "_PATH", str(tmp_path))
    with pytest.raises(HostError) as caught:
        program.require(["ceph-mon", "monmaptool", "ceph-authtool"])
    assert "ceph-mon, monmaptool, ceph-authtool not found" in str(caught.value)
    assert "install ceph-base, ceph-common, ceph-mon" in str(caught.value)


@pytest.mark.parametrize(
    ("name", "package"),
    [
        ("ceph-osd", "ceph-osd"),
        ("ceph-volume", "ceph-volume (until Ceph 16 it is in ceph-osd)"),
        ("lvs", "lvm2"),
        ("wipefs", "util-linux"),
        ("udevadm", "udev (systemd-udev on Red Hat and its relatives)"),
    ],
)
def test_a_missing_program_is_named_with_the_package_that_has_it(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, name: str, package: str
) -> None:
    monkeypatch.setattr(program, "_PATH", str(tmp_path))
    with pytest.raises(HostError) as caught:
        program.run([name], 5)
    assert str(caught.value).endswith(f": install {package}")


@pytest.mark.parametrize(
    ("check", "state", "expected"),
    [
        ("OSD_FULL", "active+clean", True),
        ("OSD_FULL", "active+remapped+backfill_toofull", True),
        ("OSD_FULL", "active+remapped+backfilling", False),
        ("OSD_NEARFULL", "active+clean", False),
    ],
)
def test_only_a_cluster_that_stays_full_ends_the_wait_early(
    tmp_path, monkeypatch, check, state, expected
):
    """A slow command is given up early if an OSD is full and no backfill is making room."""
    status = {"health": {"checks": {check: {}}}, "pgmap": {"pgs_by_state": [{"state_name": state}]}}
    (client := tmp_path / "radosgw-admin").write_text("#!/bin/sh\nexec /bin/sleep 100\n")
    client.chmod(0o755)
    run = program.run
    monkeypatch.setattr(program, "run", lambda *_: json.dumps(status))
    monkeypatch.setattr(program, "_PATH", str(tmp_path))
    monkeypatch.setattr(program, "_SLOW_SECONDS", 0.01)
    with pytest.raises(HostError, match="cluster is full" if expected else "not finished"):
        run(["radosgw-admin", "user", "info"], 60 if expected else 0.2)
