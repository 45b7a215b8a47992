"""Test the parsing of `ceph-volume lvm list`, also with two clusters on one host."""

import json
from typing import Any

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import child
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.disk import lsblk, lvm_list

from orchestrator.shared import lvm_layout

OUR_FSID = "0a1b2c3d-1111-4222-8333-444455556666"
FOREIGN_FSID = "9f8e7d6c-aaaa-4bbb-8ccc-ddddeeeeffff"
OUR_OSD = "11111111-0000-4000-8000-000000000001"


def listed_volume(
    path: str, disk: str, fsid: str, uuid: str, kind: str = "block", **tags: str
) -> dict[str, Any]:
    """Return one volume of osd.0 as ceph-volume lists it."""
    return {
        "type": kind,
        "lv_path": path,
        "path": path,
        "devices": [disk],
        "tags": {
            "ceph.cluster_fsid": fsid,
            "ceph.osd_fsid": uuid,
            "ceph.osd_id": "0",
            "ceph.crush_device_class": "None",
            **{f"ceph.{name}": value for name, value in tags.items()},
        },
    }


OUR_VOLUME = listed_volume("/dev/ceph-aa11/osd-block-1", "/dev/sdb", OUR_FSID, OUR_OSD)
THEIR_VOLUME = listed_volume(
    "/dev/ceph-zz99/osd-block-9", "/dev/sdc", FOREIGN_FSID, "99999999-0000-4000-8000-000000000009"
)


@pytest.mark.parametrize("volumes", [[OUR_VOLUME, THEIR_VOLUME], [THEIR_VOLUME, OUR_VOLUME]])
def test_two_clusters_have_an_osd_of_the_same_number(volumes: list[dict[str, Any]]) -> None:
    osds, messages = lvm_list.parse(json.dumps({"0": volumes, "oops": []}))
    assert messages == ["ceph-volume lvm list: 'oops' is no OSD and is skipped"]
    (our_osd,) = lvm_list.filter_by_cluster(osds, OUR_FSID)
    assert our_osd == lvm_list.LvmOsd(
        id=0,
        uuid=OUR_OSD,
        fsid=OUR_FSID,
        path="/dev/ceph-aa11/osd-block-1",
        devices=("/dev/sdb",),
    )
    assert [osd.fsid for osd in osds] == [OUR_FSID, FOREIGN_FSID]
    assert lvm_list.filter_by_cluster(osds, "") == []


REAL_VOLUME = {
    "devices": ["/dev/nvme0n1"],
    "lv_name": "lv_1",
    "lv_path": "/dev/vg_nvme/lv_1",
    "lv_size": "89.40g",
    "lv_tags": (
        "ceph.block_device=/dev/vg_nvme/lv_1,ceph.block_uuid=a1vfDi-0jor-VEPK-DZVd-K90y-cqG1-QoXr9l,"
        "ceph.cephx_lockbox_secret=,ceph.cluster_fsid=5d6d2c1c-0362-11ea-825a-001a4aab830c,"
        "ceph.cluster_name=ceph,ceph.crush_device_class=None,ceph.encrypted=0,"
        "ceph.osd_fsid=04175a6e-55e7-4244-b683-79da76f723af,ceph.osd_id=0,ceph.type=block,ceph.vdo=0"
    ),
    "lv_uuid": "a1vfDi-0jor-VEPK-DZVd-K90y-cqG1-QoXr9l",
    "name": "lv_1",
    "path": "/dev/vg_nvme/lv_1",
    "type": "block",
    "vg_name": "vg_nvme",
}


def test_a_list_from_a_real_host() -> None:
    """The output from a real host with device-mapper must be parsed correctly.

    The output comes from https://github.com/ceph/ceph/pull/31512.
    """
    tags = dict(tag.split("=", 1) for tag in str(REAL_VOLUME["lv_tags"]).split(","))
    ((osd,), messages) = lvm_list.parse(json.dumps({"0": [{**REAL_VOLUME, "tags": tags}]}))
    assert messages == []
    assert osd == lvm_list.LvmOsd(
        id=0,
        uuid="04175a6e-55e7-4244-b683-79da76f723af",
        fsid="5d6d2c1c-0362-11ea-825a-001a4aab830c",
        path="/dev/vg_nvme/lv_1",
        devices=("/dev/nvme0n1",),
    )


def test_an_encrypted_osd_with_a_db() -> None:
    block = listed_volume(
        "/dev/vg/block", "/dev/sdb", OUR_FSID, OUR_OSD, encrypted="1", crush_device_class="ssd"
    )
    db = listed_volume("/dev/vg2/db", "/dev/nvme0n1", OUR_FSID, OUR_OSD, kind="db")
    for volumes in ([block, db], [db, block]):
        ((osd,), messages) = lvm_list.parse(json.dumps({"0": volumes}))
        assert messages == []
        assert (osd.path, osd.encrypted, osd.device_class) == ("/dev/vg/block", True, "ssd")
        assert (osd.db, osd.db_devices, osd.devices) == (
            "/dev/vg2/db",
            ("/dev/nvme0n1",),
            ("/dev/sdb",),
        )
        assert json.loads(json.dumps(osd.result()))["id"] == 0


@pytest.mark.parametrize(
    ("document", "expected_text"),
    [
        ({"0": "x"}, "is skipped"),
        ({"0": [None, 7, {"type": "block"}]}, "names no OSD"),
        ({"0": [{**OUR_VOLUME, "type": "db"}]}, "must have exactly one data volume"),
        (
            {"0": [OUR_VOLUME, {**OUR_VOLUME, "lv_path": "/dev/b"}]},
            "must have exactly one data volume",
        ),
        (
            {"0": [listed_volume("/dev/a", "/dev/b", OUR_FSID, OUR_OSD, osd_id="x")]},
            "must have exactly one data volume",
        ),
    ],
)
def test_an_incomplete_osd_is_reported_and_skipped(
    document: dict[str, Any], expected_text: str
) -> None:
    osds, messages = lvm_list.parse(json.dumps(document))
    assert osds == []
    assert expected_text in messages[0]


@pytest.mark.parametrize("text", ["{", "[]"])
def test_other_output_is_reported(text: str) -> None:
    osds, messages = lvm_list.parse(text)
    assert (osds, len(messages)) == ([], 1)


def parsed_device(kind: str, path: str = "/dev/x", **fields: Any) -> lsblk.Device:
    """Return a parsed lsblk device of this type."""
    return lsblk.Device(name="x", path=path, type=kind, size=1, **fields)


@pytest.mark.parametrize(
    ("device", "may_hold_osds"),
    [
        (parsed_device("disk"), False),
        (parsed_device("disk", filesystem="LVM2_member"), True),
        (parsed_device("disk", filesystem="LVM2_member", children=("dm-0",)), False),
        (parsed_device("lvm", "/dev/mapper/debian-root", filesystem="ext4"), False),
        (parsed_device("lvm", osd={"id": 0}), True),
        (parsed_device("lvm", filesystem="crypto_LUKS"), True),
        (parsed_device("lvm", "/dev/mapper/ceph--aa-osd--db--1"), True),
    ],
)
def test_ceph_volume_is_asked_only_if_it_may_know_more(
    device: lsblk.Device, *, may_hold_osds: bool
) -> None:
    assert lvm_list.may_hold_osds([device]) is may_hold_osds


def test_the_output_of_ceph_volume_gives_osds_and_errors(monkeypatch: pytest.MonkeyPatch) -> None:
    text = json.dumps({"0": [OUR_VOLUME], "oops": []})
    errors: list[str] = []
    monkeypatch.setattr(child, "run_with_timeout", lambda _command, _seconds: (0, text, ""))
    assert [osd.uuid for osd in lvm_list.list_osds(1.0, errors)] == [OUR_OSD]
    assert len(errors) == 1


def test_other_lines_around_the_list_are_skipped() -> None:
    text = json.dumps({"0": [OUR_VOLUME]}, indent=4)
    notes = "[WARNING] a note {\n/usr/lib/x.py:3: DeprecationWarning: pkg_resources\n"
    osds, messages = lvm_list.parse(f"{notes}{text}\n--> another note\n")
    assert [osd.uuid for osd in osds] == [OUR_OSD]
    assert messages == []


@pytest.mark.parametrize(
    ("text", "expected_text"),
    [
        ("", "it gave no answer"),
        (" \n", "it gave no answer"),
        ("Killed\n", "its answer is not JSON: Killed"),
        ('{\n  "0": [\n    {', "its answer is not JSON"),
    ],
)
def test_a_missing_answer_does_not_mean_that_there_is_no_osd(text: str, expected_text: str) -> None:
    osds, (message,) = lvm_list.parse(text)
    assert osds == []
    assert expected_text in message


@pytest.mark.parametrize(
    "answer", [(1, "", "it broke\n"), TimeoutError("late"), FileNotFoundError()]
)
def test_a_failure_is_an_error_of_the_host(
    monkeypatch: pytest.MonkeyPatch, answer: tuple[int, str, str] | Exception
) -> None:
    def output(_command: list[str], _seconds: float) -> tuple[int, str, str]:
        if isinstance(answer, Exception):
            raise answer
        return answer

    monkeypatch.setattr(child, "run_with_timeout", output)
    errors: list[str] = []
    assert lvm_list.list_osds(1.0, errors) == []
    assert len(errors) == 1


def test_a_database_on_a_partition_is_no_error_and_gets_its_lasting_name():
    partuuid = "0b7e9a53-7d0c-4d0e-8f5b-9f6f8f1c7a11"
    tags = {
        "ceph.osd_id": "0",
        "ceph.osd_fsid": "a",
        "ceph.db_device": "/dev/sdc1",
        "ceph.db_uuid": partuuid,
    }
    block = {"type": "block", "lv_path": "/dev/vg/data", "tags": tags}
    partition = {"type": "db", "path": "/dev/sdc1", "tags": {"PARTUUID": partuuid}}
    (osd,), errors = lvm_list.parse(json.dumps({"0": [block, partition]}))
    assert (osd.db, errors) == (f"/dev/disk/by-partuuid/{partuuid}", [])


@pytest.mark.parametrize(
    ("volume", "generated"),
    [
        ("/dev/ceph-{0}/osd-block-{0}", True),
        ("/dev/ceph-{0}/osd-data-{0}", True),
        ("/dev/ceph-block-dbs-{0}/osd-block-db-{0}", True),
        ("/dev/fast/osd-db-{0}", False),
        ("/dev/ceph-db-0/osd-db-1", False),
    ],
)
def test_the_path_of_a_volume_tells_who_made_it(volume, generated):
    """`generated` means that ceph-volume or the orchestrator created it, not an admin."""
    path = volume.format("0b7e9a53-7d0c-4d0e-8f5b-9f6f8f1c7a11")
    assert lvm_layout.is_generated(path) is generated
