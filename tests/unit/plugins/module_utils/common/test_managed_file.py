"""Test how files are compared and written.

A "kept" file (`keep=True`, as for ceph.conf) keeps its mode and owner, and a symlink to it stays.
"""

from pathlib import Path

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import managed_file
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common.managed_file import (
    HostError,
    ManagedFile,
)


@pytest.fixture(autouse=True)
def any_owner(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Resolve every owner's name to the user who runs the tests."""
    status = tmp_path.stat()
    monkeypatch.setattr(managed_file, "uid_and_gid", lambda *_: (status.st_uid, status.st_gid))


def test_a_file_differs_if_it_is_missing_or_has_another_text_or_mode(tmp_path: Path) -> None:
    file = ManagedFile(str(tmp_path / "deep" / "x"), "text\n", 0o640)
    assert managed_file.outdated_files([file]) == [file]
    managed_file.write(file)
    assert managed_file.outdated_files([file]) == []
    Path(file.path).chmod(0o600)
    assert managed_file.outdated_files([file]) == [file]
    managed_file.write(file)
    Path(file.path).write_text("other\n")
    assert managed_file.outdated_files([file]) == [file]


def test_the_diff_hides_passwords(tmp_path: Path) -> None:
    path = tmp_path / "ceph.conf"
    path.write_text("[client.rgw]\nrgw_keystone_admin_password = hunter2\n")
    changes = [managed_file.conf_file(str(path), {"global": {"fsid": "f"}})]
    (shown,) = managed_file.diff(changes)
    assert "hunter2" not in str(shown)
    assert (shown["before"] == shown["after"], "fsid = f" in shown["after"]) == (False, True)
    managed_file.write(changes[0])
    assert "rgw_keystone_admin_password = hunter2\n" in path.read_text()


def test_a_failed_write_leaves_no_file(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    path = tmp_path / "x"
    path.write_text("old")
    monkeypatch.setattr(managed_file.os, "fsync", lambda _: (_ for _ in ()).throw(OSError("full")))
    with pytest.raises(OSError, match="full"):
        managed_file.write(ManagedFile(str(path), "new"))
    assert [entry.name for entry in tmp_path.iterdir()] == ["x"]
    assert path.read_text() == "old"


def test_a_kept_file_keeps_its_mode(tmp_path: Path) -> None:
    path = tmp_path / "ceph.conf"
    path.write_text("[global]\n")
    path.chmod(0o640)
    file = managed_file.conf_file(str(path), {"global": {"fsid": "f"}})
    managed_file.write(file)
    assert path.stat().st_mode & 0o777 == 0o640
    assert managed_file.outdated_files([file]) == []


def test_a_setting_without_a_value_leaves_its_line_alone(tmp_path: Path) -> None:
    path = tmp_path / "ceph.conf"
    path.write_text("[global]\npublic_network = 192.0.2.0/24\n")
    settings = {"global": {"public_network": "", "fsid": "f"}, "osd": None}
    text = managed_file.conf_file(str(path), settings).content
    assert text == "[global]\npublic_network = 192.0.2.0/24\nfsid = f\n"


@pytest.mark.parametrize(
    ("before", "after"),
    [
        ("", "[osd]\ncrush_location = root=default host=a\n"),
        ("[osd]\ncrush location = root=default host=a zone=z\n", None),
        ("[osd]\nnote = 1\n", "[osd]\nnote = 1\ncrush_location = root=default host=a\n"),
    ],
    ids=["no-file", "another", "no-line"],
)
def test_a_default_is_written_if_the_option_is_missing(
    tmp_path: Path, before: str, after: str | None
) -> None:
    path = tmp_path / "ceph.conf"
    path.write_text(before)
    defaults = {"osd": {"crush_location": "root=default host=a"}}
    content = managed_file.conf_file(str(path), {"osd": {"crush_location": ""}}, defaults).content
    assert content == (before if after is None else after)


def test_an_existing_folder_is_left_as_it_is(tmp_path: Path) -> None:
    tmp_path.chmod(0o711)
    managed_file.make_folder(str(tmp_path), "ceph", 0o750)
    assert tmp_path.stat().st_mode & 0o777 == 0o711


def test_a_missing_user_names_the_package(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.undo()
    with pytest.raises(HostError, match="install the package ceph-common"):
        managed_file.uid_and_gid("nobody-of-that-name")


def test_the_diff_hides_keys(tmp_path: Path) -> None:
    path = tmp_path / "keyring"
    path.write_text("key = AQAASYNTHETICMARKERAAAAAAAAAAAAAAAAAAAA==\n")
    shown = managed_file.diff([ManagedFile(str(path), path.read_text().replace("AQ", "Ag"))])
    assert "SYNTHETIC" not in str(shown)


@pytest.mark.parametrize(("own", "text"), [(True, "new"), (False, "old")])
def test_a_kept_file_is_written_through_a_link_unless_another_user_made_it(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, *, own: bool, text: str
) -> None:
    real, link = tmp_path / "site.conf", tmp_path / "ceph.conf"
    real.write_text("old")
    link.symlink_to(real.name)
    monkeypatch.setattr("os.geteuid", lambda: real.stat().st_uid + (not own))
    managed_file.write(ManagedFile(str(link), "new", keep_attributes=True))
    assert (link.is_symlink(), link.read_text(), real.read_text()) == (own, "new", text)
