"""Test how the module writes and removes keyring files.

`noted=True` marks keyrings of applications. The host lists them in an index, from which
`client_keyrings.collect` reports them. A keyring with a `service` has a record of its own on the
host, from which an earlier file is restored when the keyring is removed.
"""

from pathlib import Path

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph import keyring, owned
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import (
    managed_file,
    program,
    records,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.host import client_keyrings
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_keyring

KEY = "AQAASYNTHETICMARKERAAAAAAAAAAAAAAAAAAAA=="


@pytest.fixture(autouse=True)
def any_owner(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Map every file owner to the user who runs the tests."""
    status = tmp_path.stat()
    monkeypatch.setattr(managed_file, "uid_and_gid", lambda *_: (status.st_uid, status.st_gid))


def keyring_entry(folder: Path, **overrides: str) -> dict[str, str]:
    """Return one of the module's `keyrings`: that of mgr.a under `folder`."""
    return {"path": str(folder / "ceph-a" / "keyring"), "entity": "mgr.a", "key": KEY, **overrides}


def test_the_second_run_changes_nothing(run_module, tmp_path: Path) -> None:
    result = run_module(ceph_keyring, keyrings=[keyring_entry(tmp_path)])
    path = tmp_path / "ceph-a" / "keyring"
    assert result["written"] == [str(path)]
    assert keyring.key_of(path.read_text(), "mgr.a") == KEY
    assert path.stat().st_mode & 0o777 == 0o600
    assert path.parent.stat().st_mode & 0o777 == 0o750
    assert run_module(ceph_keyring, keyrings=[keyring_entry(tmp_path)])["changed"] is False


def test_the_keyring_of_a_container_is_written_where_the_host_has_it(
    run_module, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    on_host = tmp_path / "fsid" / "mgr.a" / "keyring"
    monkeypatch.setattr(ceph_keyring.layout, "to_host_path", lambda _path: str(on_host))

    result = run_module(ceph_keyring, keyrings=[keyring_entry(tmp_path)])

    assert result["written"] == [str(on_host)]
    assert list(tmp_path.rglob("keyring")) == [on_host]


@pytest.fixture
def record(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Return a temporary path for the host's index of application keyrings."""
    monkeypatch.setattr(client_keyrings, "RECORD", tmp_path / "record" / "keyrings.json")
    return tmp_path / "record" / "keyrings.json"


def test_applications_share_a_file_that_the_host_then_reports(
    run_module, tmp_path: Path, record
) -> None:
    path = tmp_path / "srv" / "keyring"
    entries = [{"path": str(path), "entity": name, "key": KEY} for name in ("client.a", "client.b")]
    assert run_module(ceph_keyring, noted=True, keyrings=entries)["changed"]
    assert (path.stat().st_mode & 0o777, path.parent.stat().st_mode & 0o777) == (0o600, 0o755)
    assert run_module(ceph_keyring, noted=True, keyrings=entries)["changed"] is False

    digest = owned.digest(KEY)
    expected = {"path": str(path), "keys": {"client.a": digest, "client.b": digest}}
    assert client_keyrings.collect() == [expected]
    assert KEY not in record.read_text()
    path.unlink()
    assert client_keyrings.collect() == [{"path": str(path), "keys": {}}]


def test_a_shared_file_loses_one_key_and_goes_with_the_last(
    run_module, tmp_path: Path, record
) -> None:
    path = tmp_path / "srv" / "keyring"
    first = {"path": str(path), "entity": "client.a", "key": KEY}
    last = {**first, "entity": "client.b"}
    run_module(ceph_keyring, noted=True, keyrings=[first, last])
    for entry, remaining_users in ((first, ["client.b"]), (last, [])):
        absent = {**entry, "state": "absent"}
        assert run_module(ceph_keyring, noted=True, keyrings=[absent])["changed"]
        assert [list(reported_file["keys"]) for reported_file in client_keyrings.collect()] == [
            remaining_users
        ]
        assert run_module(ceph_keyring, noted=True, keyrings=[absent])["changed"] is False
    assert not path.exists()


@pytest.mark.parametrize(("mode", "after"), [(0o640, 0o640), (0o644, 0o600)])
def test_a_file_that_an_application_owns_stays_its_own_unless_everybody_reads_it(
    run_module, tmp_path: Path, record, mode: int, after: int
) -> None:
    path = tmp_path / "keyring"
    path.write_text(keyring.render("client.other", KEY))
    path.chmod(mode)
    run_module(
        ceph_keyring, noted=True, keyrings=[{"path": str(path), "entity": "client.a", "key": KEY}]
    )
    assert path.stat().st_mode & 0o777 == after
    assert keyring.key_of(path.read_text(), "client.other") == KEY
    assert keyring.key_of(path.read_text(), "client.a") == KEY


def test_a_damaged_record_counts_as_empty(record) -> None:
    for text in ("{", "{}", "1"):
        record.parent.mkdir(exist_ok=True)
        record.write_text(text)
        assert client_keyrings.collect() == []


def test_a_mode_that_others_can_read_is_repaired(run_module, tmp_path: Path) -> None:
    run_module(ceph_keyring, keyrings=[keyring_entry(tmp_path)])
    path = tmp_path / "ceph-a" / "keyring"
    path.chmod(0o644)
    assert run_module(ceph_keyring, keyrings=[keyring_entry(tmp_path)])["changed"]
    assert path.stat().st_mode & 0o777 == 0o600


def test_diff_and_result_have_no_keys(run_module, tmp_path: Path) -> None:
    path = tmp_path / "ceph-a" / "keyring"
    path.parent.mkdir()
    path.write_text(keyring.render("mgr.a", KEY.replace("MARKER", "BEFORE")))
    result = run_module(ceph_keyring, keyrings=[keyring_entry(tmp_path)])
    assert result["changed"]
    assert "SYNTHETIC" not in str(result)


def test_an_absent_file_is_removed(run_module, tmp_path: Path) -> None:
    run_module(ceph_keyring, keyrings=[keyring_entry(tmp_path)])
    absent = [keyring_entry(tmp_path, state="absent", key="")]
    assert run_module(ceph_keyring, keyrings=absent)["removed"] == [keyring_entry(tmp_path)["path"]]
    assert run_module(ceph_keyring, keyrings=absent)["changed"] is False


OTHER_KEY = KEY.replace("MARKER", "BEFORE")


@pytest.fixture
def crash_keyring_arguments(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> dict[str, str]:
    """Return the module arguments for the keyring of the crash service.

    The host's state files go to a temporary folder.
    """
    monkeypatch.setattr(records, "FOLDER", tmp_path / "records")
    return {"path": str(tmp_path / "keyring"), "entity": "client.crash", "service": "crash"}


@pytest.mark.parametrize("key", [KEY, OTHER_KEY], ids=["the right key", "another key"])
def test_a_keyring_that_others_wrote_is_found_again_when_its_service_goes(
    run_module, crash_keyring_arguments: dict[str, str], key: str
) -> None:
    foreign_text = "# mine\n" + keyring.render("client.crash", key)
    path = Path(crash_keyring_arguments["path"])
    path.write_text(foreign_text)
    present = {**crash_keyring_arguments, "key": KEY}
    absent = {**crash_keyring_arguments, "state": "absent"}

    assert "SYNTHETIC" not in str(run_module(ceph_keyring, keyrings=[present]))
    assert keyring.key_of(path.read_text(), "client.crash") == KEY
    record_file = records.FOLDER / "keyring.crash.json"
    assert record_file.stat().st_mode & 0o777 == 0o600
    assert run_module(ceph_keyring, keyrings=[present])["changed"] is False

    assert "SYNTHETIC" not in str(run_module(ceph_keyring, keyrings=[absent]))
    assert path.read_text() == foreign_text
    # The service is removed after its keyring. If a run is interrupted between the two, the next
    # run removes the keyring again.
    assert run_module(ceph_keyring, keyrings=[absent])["changed"] is False
    assert path.read_text() == foreign_text


def test_a_keyring_of_ours_goes_and_one_that_was_changed_since_stays(
    run_module, crash_keyring_arguments: dict[str, str]
) -> None:
    path = Path(crash_keyring_arguments["path"])
    present = {**crash_keyring_arguments, "key": KEY}
    absent = {**crash_keyring_arguments, "state": "absent"}
    run_module(ceph_keyring, keyrings=[present])
    assert crash_keyring_arguments["path"] in run_module(ceph_keyring, keyrings=[absent])["removed"]
    assert not path.exists()

    run_module(ceph_keyring, keyrings=[present])
    path.write_text(keyring.render("client.crash", OTHER_KEY))
    run_module(ceph_keyring, keyrings=[absent])
    assert keyring.key_of(path.read_text(), "client.crash") == OTHER_KEY


def test_a_keyring_of_a_service_that_was_set_up_without_a_record_goes(
    run_module, crash_keyring_arguments: dict[str, str]
) -> None:
    path = Path(crash_keyring_arguments["path"])
    path.write_text(keyring.render("client.crash", KEY))
    path.chmod(0o600)
    records.FOLDER.mkdir()
    records.state_file_path("service", "crash").write_text('{"record": "r", "files": {}}')

    assert (
        run_module(ceph_keyring, keyrings=[{**crash_keyring_arguments, "key": KEY}])["changed"]
        is False
    )
    assert run_module(ceph_keyring, keyrings=[{**crash_keyring_arguments, "state": "absent"}])[
        "removed"
    ] == [str(path)]


def test_a_keyring_stays_where_its_record_cannot_be_read(
    run_module, crash_keyring_arguments: dict[str, str]
) -> None:
    run_module(ceph_keyring, keyrings=[{**crash_keyring_arguments, "key": KEY}])
    (records.FOLDER / "keyring.crash.json").write_text("{")
    run_module(ceph_keyring, keyrings=[{**crash_keyring_arguments, "state": "absent"}])
    assert Path(crash_keyring_arguments["path"]).exists()


def test_check_mode_accepts_an_empty_key(run_module, tmp_path: Path) -> None:
    assert run_module(ceph_keyring, check=True, keyrings=[keyring_entry(tmp_path, key="")])[
        "changed"
    ]
    assert list(tmp_path.iterdir()) == []


def test_without_a_key_nothing_is_written(run_module, tmp_path: Path) -> None:
    assert (
        "no key given"
        in run_module(ceph_keyring, keyrings=[keyring_entry(tmp_path, key="")])["msg"]
    )


def test_a_missing_program_is_an_error(
    run_module, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(program, "_PATH", str(tmp_path))
    result = run_module(ceph_keyring, keyrings=[keyring_entry(tmp_path)], programs=["ceph-mgr"])
    assert "install ceph-mgr" in result["msg"]
    assert list(tmp_path.iterdir()) == []


def test_only_a_daemon_whose_key_is_replaced_must_restart(run_module, tmp_path: Path) -> None:
    keys = (KEY, KEY, KEY.replace("AQAA", "AQAB"))
    results = [
        run_module(ceph_keyring, keyrings=[keyring_entry(tmp_path, key=key)]) for key in keys
    ]
    assert [result["rekeyed"] for result in results] == [[], [], ["mgr.a"]]
