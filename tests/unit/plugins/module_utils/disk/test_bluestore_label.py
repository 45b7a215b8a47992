import struct
from pathlib import Path

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.disk import bluestore_label

OSD_UUID = "e23a041c-94c3-4315-beb1-ae99bb85651b"
FSID = "0a1b2c3d-1111-4222-8333-444455556666"
META = {
    "ceph_fsid": FSID,
    "osd_key": "AQAASYNTHETICMARKERAAAAAAAAAAAAAAAAAAAA==",
    "whoami": "12",
}


def encode_string(value: str) -> bytes:
    """Encode a string as Ceph does: its length, then its bytes."""
    raw = value.encode("utf-8", "surrogateescape")
    return struct.pack("<I", len(raw)) + raw


def encode_label(
    meta: dict[str, str] | None = None,
    description: str = "main",
    compat: int = 1,
    more: bytes = b"",
    uuid: str = OSD_UUID,
) -> bytes:
    """Encode bluestore_bdev_label_t in its block, as BlueStore does."""
    pairs = META if meta is None else meta
    body = bytes.fromhex(uuid.replace("-", "")) + struct.pack("<QII", 6442450944, 1, 2)
    body += encode_string(description) + struct.pack("<I", len(pairs))
    body += (
        b"".join(encode_string(key) + encode_string(value) for key, value in pairs.items()) + more
    )
    head = bluestore_label.MAGIC + uuid.encode() + b"\n"
    whole = head + struct.pack("<BBI", 2, compat, len(body)) + body
    crc = bluestore_label._crc32c(whole)
    return (whole + struct.pack("<I", crc)).ljust(4096, b"\0")


def test_the_label_of_a_data_device_names_its_osd_and_cluster() -> None:
    parsed = bluestore_label.parse(encode_label())
    assert parsed
    assert (parsed.osd_uuid, parsed.osd_id, parsed.fsid) == (OSD_UUID, 12, FSID)
    assert (parsed.size, parsed.description) == (6442450944, "main")


def test_the_key_of_the_osd_is_dropped() -> None:
    parsed = bluestore_label.parse(encode_label())
    assert parsed
    assert "AQAASYNTHETIC" not in repr(parsed)


def test_a_torn_label_is_damaged_and_not_absent() -> None:
    torn = bytearray(encode_label())
    torn[200] ^= 1
    with pytest.raises(bluestore_label.LabelError, match="checksum"):
        bluestore_label.parse(bytes(torn))


def test_fields_of_later_versions_are_skipped() -> None:
    parsed = bluestore_label.parse(encode_label(more=b"\1\2\3"))
    assert parsed
    assert parsed.osd_id == 12


@pytest.mark.parametrize("meta", [{}, {"whoami": "x"}, {"ceph_fsid": FSID}])
def test_a_label_without_an_osd_number(meta: dict[str, str]) -> None:
    parsed = bluestore_label.parse(encode_label(meta, description="bluefs db"))
    assert parsed
    assert parsed.osd_id == -1


@pytest.mark.parametrize("head", [b"", b"\0" * 4096, b"LUKS\xba\xbe".ljust(4096, b"\0")])
def test_other_data_is_no_label(head: bytes) -> None:
    assert bluestore_label.parse(head) is None


@pytest.mark.parametrize("length", [len(bluestore_label.MAGIC), 70, 100, 140])
def test_an_incomplete_label_is_damaged_and_not_absent(length: int) -> None:
    with pytest.raises(bluestore_label.LabelError, match="damaged"):
        bluestore_label.parse(encode_label()[:length])


def test_an_unknown_encoding_is_damaged_and_not_absent() -> None:
    with pytest.raises(bluestore_label.LabelError, match="version 3"):
        bluestore_label.parse(encode_label(compat=3))


def test_any_bytes_in_the_metadata_become_text() -> None:
    odd = b"\xff\xfeb\0".decode("utf-8", "surrogateescape")
    parsed = bluestore_label.parse(encode_label({"whoami": "3", "note": odd}))
    assert parsed
    assert parsed.meta["note"].encode("utf-8")


def test_only_the_first_block_is_read(tmp_path: Path) -> None:
    disk = tmp_path / "disk"
    disk.write_bytes(encode_label() + b"x" * 10_000)
    parsed = bluestore_label.read(str(disk))
    assert parsed
    assert parsed.osd_uuid == OSD_UUID
    with pytest.raises(FileNotFoundError):
        bluestore_label.read(str(tmp_path / "gone"))
