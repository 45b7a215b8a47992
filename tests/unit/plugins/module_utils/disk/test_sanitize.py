"""A disk is cleared only if its label names an OSD of this cluster.

The label is read again before the write.

`encode_label()` returns the BlueStore label of the OSD UUID in the cluster FSID. An `Owner` is the
cluster's fsid and the uuids of OSDs that we created.
"""

import os
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.disk import (
    blank,
    bluestore_label,
    device_lock,
    label_copies,
    sanitize,
)

from tests.unit.plugins.module_utils.disk.test_bluestore_label import FSID, OSD_UUID, encode_label

OTHER_FSID = "9f8e7d6c-aaaa-4bbb-8ccc-ddddeeeeffff"
SIZE = 24 << 20
OUR_OWNER = sanitize.Owner(FSID)
QUICK_WIPE = sanitize.WipeOptions()


def inspection_of_our_osd(**values: Any) -> blank.Inspection:
    """Return the inspection of a disk that holds our OSD, except for `values`."""
    plain = {"type": "disk", "size": SIZE, "label": bluestore_label.parse(encode_label())}
    return blank.Inspection("/dev/by/link", "/dev/sdb", **{**plain, **values})


def test_an_osd_of_the_cluster_is_cleared() -> None:
    assert sanitize.decide_wipe(inspection_of_our_osd(), OUR_OWNER) == sanitize.WipeDecision(
        "/dev/by/link", "/dev/sdb", clear=True
    )


def test_a_blank_device_needs_no_clearing() -> None:
    decision = sanitize.decide_wipe(inspection_of_our_osd(label=None), OUR_OWNER)
    assert (decision.clear, decision.refusal) == (False, "")


@pytest.mark.parametrize(
    ("values", "text"),
    [
        ({"problem": "it does not exist"}, "it does not exist"),
        (
            {"label": None, "signatures": ("ext4",)},
            "it shows no OSD of the cluster {}: it holds ext4",
        ),
        (
            {"label": None, "copies": ("a copy",)},
            "it shows no OSD of the cluster {}: it holds an OSD",
        ),
        ({"mountpoint": "/srv"}, "it is mounted on /srv"),
        ({"children": ("/dev/sdb1",)}, "it has partitions or holders: /dev/sdb1"),
        ({"read_only": True}, "it is read-only"),
    ],
)
def test_any_other_device_is_refused_with_the_reason(values: dict[str, Any], text: str) -> None:
    decision = sanitize.decide_wipe(inspection_of_our_osd(**values), OUR_OWNER)
    assert not decision.clear
    assert decision.refusal.startswith(text.format(FSID))


def test_another_clusters_osd_is_refused_with_both_fsids() -> None:
    decision = sanitize.decide_wipe(inspection_of_our_osd(), sanitize.Owner(OTHER_FSID))
    assert (
        decision.refusal
        == f"it holds the OSD {OSD_UUID} of the cluster {FSID}, not of {OTHER_FSID}"
    )


def test_an_unfinished_osd_is_ours_if_we_created_its_uuid() -> None:
    nameless = bluestore_label.Label(osd_uuid=OSD_UUID, size=SIZE, description="main")
    assert not sanitize.decide_wipe(inspection_of_our_osd(label=nameless), OUR_OWNER).clear
    assert sanitize.decide_wipe(
        inspection_of_our_osd(label=nameless), sanitize.Owner(FSID, frozenset([OSD_UUID]))
    ).clear


def test_a_label_without_fsid_does_not_match_an_empty_fsid() -> None:
    """A label without an fsid must not match an empty fsid.

    The label of a DB device never names a cluster, so it does not show the owner.
    """
    nameless = bluestore_label.Label(osd_uuid=OSD_UUID, size=SIZE, description="bluefs db")
    decision = sanitize.decide_wipe(inspection_of_our_osd(label=nameless), sanitize.Owner(""))
    assert not decision.clear
    assert "of no cluster" in decision.refusal


@pytest.fixture
def used_disk(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Make a small disk full of data, with a label, a copy of it and a signature at the end."""
    monkeypatch.setattr(label_copies, "POSITIONS", (16 << 20, 1 << 40))
    path = tmp_path / "sdb"
    path.write_bytes(b"\xaa" * SIZE)
    with path.open("r+b") as stream:
        for position in (0, 16 << 20):
            stream.seek(position)
            stream.write(encode_label())
    return path


def test_quick_clears_only_labels_and_signatures(used_disk: Path) -> None:
    sanitize.clear(str(used_disk), OUR_OWNER, QUICK_WIPE)
    data = used_disk.read_bytes()
    assert not any(data[: 10 << 20])
    assert not any(data[16 << 20 : (16 << 20) + 4096])
    assert not any(data[-(1 << 20) :])
    assert set(data[11 << 20 : 16 << 20]) == {0xAA}
    assert len(data) == SIZE


@pytest.mark.parametrize("source", ["zero", "random"])
def test_complete_leaves_a_blank_disk(used_disk: Path, source: str) -> None:
    sanitize.clear(str(used_disk), OUR_OWNER, sanitize.WipeOptions("complete", source, 2))
    data = used_disk.read_bytes()
    assert b"\xaa" * 64 not in data
    assert not any(data[: 10 << 20])
    assert any(data) is (source == "random")


def test_the_label_is_cleared_last_so_that_interrupted_work_can_go_on(
    used_disk: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    calls = []

    def fill(descriptor: int, start: int, end: int, source: str) -> None:
        del descriptor, end, source
        calls.append(start)
        assert bluestore_label.read(str(used_disk)) is not None
        if len(calls) == 3:
            raise OSError(5, "Input/output error")

    monkeypatch.setattr(sanitize, "_fill", fill)
    with pytest.raises(sanitize.HostError, match="cannot be cleared: Input/output error"):
        sanitize.clear(str(used_disk), OUR_OWNER, sanitize.WipeOptions("complete", "zero", 1))
    monkeypatch.undo()
    sanitize.clear(str(used_disk), OUR_OWNER, QUICK_WIPE)
    assert bluestore_label.read(str(used_disk)) is None


@pytest.mark.parametrize(
    ("owner", "text"),
    [
        (
            sanitize.Owner(OTHER_FSID),
            f"its label is of {FSID} now, not of {OTHER_FSID}, so it is left alone",
        ),
        (OUR_OWNER, "its label is gone now"),
    ],
)
def test_a_disk_that_changed_since_it_was_judged_is_left_alone(
    used_disk: Path, owner: sanitize.Owner, text: str
) -> None:
    if owner is OUR_OWNER:
        used_disk.write_bytes(b"\xaa" * SIZE)
    before = used_disk.read_bytes()
    with pytest.raises(sanitize.HostError, match=text):
        sanitize.clear(str(used_disk), owner, QUICK_WIPE)
    assert used_disk.read_bytes() == before


def test_a_disk_that_another_program_uses_is_left_alone(
    used_disk: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def busy(*_arguments: Any) -> int:
        raise OSError(16, "Device or resource busy")

    monkeypatch.setattr(device_lock.os, "open", busy)
    with pytest.raises(sanitize.HostError, match="another program uses it, so it is left alone"):
        sanitize.clear(str(used_disk), OUR_OWNER, QUICK_WIPE)


def test_a_disk_with_a_running_osd_is_left_alone(used_disk: Path) -> None:
    before = used_disk.read_bytes()
    running = device_lock.open_exclusively(str(used_disk))  # as the OSD would
    with pytest.raises(sanitize.HostError, match="an OSD runs on it, so it is left alone"):
        sanitize.clear(str(used_disk), OUR_OWNER, QUICK_WIPE)
    os.close(running)
    assert used_disk.read_bytes() == before
