"""Test which volumes the Job for an OSD on PVCs treats as blank.

Files replace the volumes.

The Job prepares the OSD `osd_uuid(1)`; an "attempt" is what an interrupted Job left of it.
`program.content` describes what a volume holds, and returns "" for a blank one.
"""

import importlib.util
import subprocess

import pytest

from tests.contract.paths import ROOT
from tests.fakes.facts import FOREIGN_FSID, OUR_FSID, osd_uuid

_SPEC = importlib.util.spec_from_file_location(
    "ceph_osd_on_claims", ROOT / "roles/volume_claims/files/ceph_osd_on_claims.py"
)
program = importlib.util.module_from_spec(_SPEC)
_SPEC.loader.exec_module(program)

GIB = 1 << 30


def osd_label(number, fsid=""):
    """Return the BlueStore label of OSD `number`. Without `fsid`, the OSD is unfinished."""
    start = f"bluestore block device\n{osd_uuid(number)}\n"
    metadata = f"ceph_fsid$\0\0\0{fsid}ready\5\0\0\0readywhoami\1\0\0\0{number}" if fsid else ""
    return (start + metadata).encode()


def write_volume(path, content):
    """Write a sparse file of 2 GiB, and return its path. `content` maps offsets to bytes."""
    with path.open("wb") as file:
        file.truncate(2 * GIB)
        for position, data in content.items():
            file.seek(position)
            file.write(data)
    return str(path)


@pytest.mark.parametrize(
    ("content", "description"),
    [
        ({}, ""),
        ({0: osd_label(1), 8192: b"half done"}, ""),
        ({3 << 20: b"x"}, "data of no known kind"),
        ({0: osd_label(2)}, f"a part of the OSD {osd_uuid(2)}"),
        ({GIB: osd_label(2)}, f"a part of the OSD {osd_uuid(2)}"),
    ],
)
def test_only_zeros_and_our_own_attempt_are_blank(tmp_path, content, description):
    assert program.content(write_volume(tmp_path / "data", content), osd_uuid(1)) == description


def test_a_used_log_volume_stops_the_whole_osd(tmp_path):
    volumes = {role: write_volume(tmp_path / role, {}) for role in ("data", "wal")}
    subprocess.run(["mkswap", "--quiet", volumes["wal"]], check=True, capture_output=True)

    with pytest.raises(program.RefusedError, match="the wal volume holds swap"):
        program.prepare(volumes, OUR_FSID, osd_uuid(1), "")


def test_a_finished_osd_is_reported_if_it_is_ours_and_refused_otherwise(tmp_path, monkeypatch):
    volumes = {"data": write_volume(tmp_path / "data", {0: osd_label(2, OUR_FSID)})}
    monkeypatch.setattr(program, "osd_map", lambda: [{"uuid": osd_uuid(2)}])

    assert program.prepare(volumes, OUR_FSID, osd_uuid(1), "") == {"id": 2, "uuid": osd_uuid(2)}
    with pytest.raises(program.RefusedError, match=f"of the cluster {OUR_FSID}"):
        program.prepare(volumes, FOREIGN_FSID, osd_uuid(1), "")

    monkeypatch.setattr(program, "osd_map", list)
    with pytest.raises(program.RefusedError, match=r"osd\.2, which was removed"):
        program.prepare(volumes, OUR_FSID, osd_uuid(1), "")


@pytest.mark.parametrize("checksum", [b"1\x9a\x07\xff", b"0000", b"\xff\xff\xff\xff"])
def test_the_checksum_after_the_id_is_no_part_of_the_id(tmp_path, checksum):
    volumes = {"data": write_volume(tmp_path / "data", {0: osd_label(2, OUR_FSID) + checksum})}

    assert program.finished_osd(volumes, OUR_FSID) == {"id": 2, "uuid": osd_uuid(2)}


def test_an_attempt_is_cleared_with_the_copies_of_its_label(tmp_path):
    path = write_volume(tmp_path / "data", {0: osd_label(1), 8192: b"half done", GIB: osd_label(1)})

    program.clear_attempt(path)

    assert program.content(path, osd_uuid(2)) == ""
