"""Test the search for copies of the BlueStore label at later positions of a device.

The tests use files with the layout of Ceph 20.

`encode_label()` returns the label of osd.12 with UUID and FSID, and `encode_label({})` one without
metadata.
"""

from pathlib import Path

from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.disk import label_copies

from tests.unit.plugins.module_utils.disk.test_bluestore_label import FSID, OSD_UUID, encode_label

GIB = 1 << 30


def create_disk_file(folder: Path, blocks: dict[int, bytes], size: int = 11 * GIB) -> str:
    """Create a sparse file with these blocks at their byte offsets, and return its path."""
    path = folder / "disk"
    with path.open("wb") as stream:
        stream.truncate(size)
        for position, block in blocks.items():
            stream.seek(position)
            stream.write(block)
    return str(path)


def test_a_blank_disk_has_none(tmp_path: Path) -> None:
    assert list(label_copies.find(create_disk_file(tmp_path, {}))) == []


def test_a_disk_that_is_too_small_for_copies(tmp_path: Path) -> None:
    assert list(label_copies.find(create_disk_file(tmp_path, {0: encode_label()}, GIB))) == []


def test_each_position_is_checked(tmp_path: Path) -> None:
    copies = list(
        label_copies.find(
            create_disk_file(tmp_path, {GIB: encode_label(), 10 * GIB: encode_label({})})
        )
    )
    first, second = (str(copy) for copy in copies)
    assert first == (
        f"a copy of BlueStore's label at 1 GiB names osd.12, uuid {OSD_UUID}, of the cluster {FSID}"
    )
    assert second.startswith("a copy of BlueStore's label at 10 GiB names an unfinished OSD, uuid")


def test_a_damaged_copy_still_shows_an_osd(tmp_path: Path) -> None:
    torn = encode_label()[:100].ljust(4096, b"\0")
    (copy,) = label_copies.find(create_disk_file(tmp_path, {GIB: torn}))
    assert str(copy) == "a copy of BlueStore's label at 1 GiB, which is damaged too"
