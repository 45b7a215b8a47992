"""Test how the kernel's list of mounts is read."""

from pathlib import Path

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.host import mounts

TEXT = """\
overlay / overlay rw 0 0
/dev/sdb1 /var/lib/ceph/osd/ceph-3 xfs rw 0 0
tmpfs /var/lib/ceph/osd/ceph-3 tmpfs rw 0 0
tmpfs /var/lib/ceph/osd/ceph-4\\040x tmpfs rw 0 0
/dev/sdc1 /var/lib/ceph/mon xfs rw 0 0
"""


@pytest.fixture(autouse=True)
def mount_table(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Use TEXT as the kernel's list of mounts."""
    path = tmp_path / "mounts"
    path.write_text(TEXT)
    monkeypatch.setattr(mounts, "MOUNTS", path)


@pytest.mark.parametrize(
    ("folder", "expected"),
    [
        ("/var/lib/ceph/osd/ceph-3", True),
        ("/var/lib/ceph/osd/ceph-4 x", True),
        ("/var/lib/ceph/mon", False),
        ("/var/lib/ceph/osd", False),
    ],
)
def test_the_last_mount_on_a_folder_counts(folder: str, expected: bool) -> None:  # noqa: FBT001
    assert mounts.is_tmpfs(folder) is expected


def test_mounts_on_a_folder_and_inside_it_are_found() -> None:
    assert mounts.mount_points_in("/var/lib/ceph/mon/") == ["/var/lib/ceph/mon"]
    assert mounts.mount_points_in("/var/lib/ceph/osd/ceph-4") == []
    assert len(mounts.mount_points_in("/var/lib/ceph")) == 4
