"""Test the parsing of `ceph-volume raw list` as Ceph 16 and 20 print it."""

import json

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import child
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.disk import raw_list

UUID = "406c57fa-70e1-4fc6-949b-6e22ba2021ff"
FSID = "0a1b2c3d-1111-4222-8333-444455556666"
OSD = {
    "ceph_fsid": FSID,
    "device": "/dev/sdb",
    "osd_id": 0,
    "osd_uuid": UUID,
    "type": "bluestore",
}


@pytest.mark.parametrize("key", [UUID, "0"])
def test_an_osd(key: str) -> None:
    (osd,) = raw_list.parse(json.dumps({key: OSD}))
    assert osd == raw_list.RawOsd(0, UUID, FSID, "/dev/sdb")
    assert str(osd) == f"osd.0, uuid {UUID}, of the cluster {FSID}"


def test_an_osd_with_db_and_wal_devices() -> None:
    text = json.dumps({UUID: {**OSD, "device_db": "/dev/nvme0n1p1", "device_wal": "None"}})
    (osd,) = raw_list.parse(text)
    assert (osd.db, osd.wal) == ("/dev/nvme0n1p1", "")


@pytest.mark.parametrize(
    "entry",
    [None, [], {}, {**OSD, "osd_id": None}, {**OSD, "osd_uuid": None}, {**OSD, "device": ""}],
)
def test_entries_without_an_osd_are_skipped(entry: object) -> None:
    assert raw_list.parse(json.dumps({UUID: entry})) == []


@pytest.mark.parametrize("text", ["{", "[]"])
def test_other_output_is_an_error(text: str) -> None:
    with pytest.raises(raw_list.RawListError):
        raw_list.parse(text)


def test_asking(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(
        child, "run_with_timeout", lambda _command, _seconds: (0, json.dumps({"0": OSD}), "")
    )
    osd = raw_list.find_osd("/dev/sdb", 1.0)
    assert osd
    assert osd.uuid == UUID
    monkeypatch.setattr(child, "run_with_timeout", lambda _command, _seconds: (0, "{}", ""))
    assert raw_list.find_osd("/dev/sdb", 1.0) is None
    monkeypatch.setattr(
        child, "run_with_timeout", lambda _command, _seconds: (1, "", "x\nno such device\n")
    )
    with pytest.raises(raw_list.RawListError, match="no such device"):
        raw_list.find_osd("/dev/sdb", 1.0)


def test_a_missing_answer_does_not_mean_that_there_is_no_osd(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(child, "run_with_timeout", lambda _command, _seconds: (0, "", ""))
    with pytest.raises(raw_list.RawListError, match="it gave no answer"):
        raw_list.find_osd("/dev/sdb", 1.0)


def test_after_a_crash_all_devices_are_listed(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """If ceph-volume crashes for a single device, all devices must be listed instead.

    ceph-volume 17.2.7 crashes if the given device is missing from its own device list.
    """

    def output(command: list[str], _seconds: float) -> tuple[int, str, str]:
        return (1, "", "IndexError") if command[-1] == "/dev/sdb" else (0, json.dumps(all_osds), "")

    all_osds = {"a": {**OSD, "device": "/dev/sdc", "osd_id": 9}, "b": OSD}
    monkeypatch.setattr(child, "run_with_timeout", output)
    osd = raw_list.find_osd("/dev/sdb", 1.0)
    assert osd
    assert (osd.id, osd.device) == (0, "/dev/sdb")


@pytest.mark.parametrize("failure", [FileNotFoundError(2, "ceph-volume"), TimeoutError("late")])
def test_a_missing_or_hanging_program(monkeypatch: pytest.MonkeyPatch, failure: Exception) -> None:
    def output(_command: list[str], _seconds: float) -> tuple[int, str, str]:
        raise failure

    monkeypatch.setattr(child, "run_with_timeout", output)
    with pytest.raises(raw_list.RawListError, match="raw list"):
        raw_list.find_osd("/dev/sdb", 1.0)
