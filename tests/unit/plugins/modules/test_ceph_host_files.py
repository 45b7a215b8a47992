"""The module removes one cluster's files from a host. Other clusters' files stay.

The fixture `record` is the path of the file that lists the lines of ceph.conf that we manage.
"""

import json
from pathlib import Path

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster import cluster
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import (
    layout,
    managed_file,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.host import (
    client_keyrings,
    file_paths,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.mon import mon_store
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.osd import prepare_records
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_host_files

from tests.privileges import needs_root

FSID = "0a1b2c3d-1111-4222-8333-444455556666"
FOREIGN_FSID = "9f8e7d6c-aaaa-4bbb-8ccc-ddddeeeeffff"
DAEMONS = [{"type": "mon", "id": "a"}, {"type": "osd", "id": "0"}]


@pytest.fixture
def host_root(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Set up a fake host with a mon, an OSD, a removed mon's data and another cluster's OSD."""
    texts = {
        "etc/ceph.conf": f"[global]\nfsid = {FSID}\n",
        "etc/admin.keyring": "k",
        "etc/mon.keyring": "k",
        "data/mon/ceph-a/store.db/x": "",
        f"data/mon/removed-ceph-c-{FSID}-1/x": "",
        f"data/mon/removed-ceph-c-{FOREIGN_FSID}-1/x": "",
        "data/osd/ceph-0/ceph_fsid": FSID,
        "data/osd/ceph-7/ceph_fsid": FOREIGN_FSID,
        "tools/activate": "",
        "data/crash/2030-01-02T03:04:05_x/meta": "",
        "data/crash/posted/2030-01-02T03:04:06_y/meta": "",
    }
    for name, text in texts.items():
        path = tmp_path / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
    (tmp_path / "records" / "prepare").mkdir(parents=True)
    monkeypatch.setattr(cluster, "CONF", str(tmp_path / "etc" / "ceph.conf"))
    keyrings = (str(tmp_path / "etc" / "admin.keyring"), str(tmp_path / "etc" / "mon.keyring"))
    monkeypatch.setattr(file_paths, "KEYRINGS", keyrings)
    monkeypatch.setattr(client_keyrings, "RECORD", tmp_path / "records" / "keyrings.json")
    monkeypatch.setattr(file_paths, "TOOLS", (str(tmp_path / "tools"),))
    monkeypatch.setattr(file_paths, "RECORDS", str(tmp_path / "records"))
    monkeypatch.setattr(prepare_records, "FOLDER", tmp_path / "records" / "prepare")
    monkeypatch.setattr(layout, "DATA", tmp_path / "data")
    monkeypatch.setattr(ceph_host_files, "_SYSTEMD", tmp_path / "systemd")
    store = mon_store.MonStore("a", "", fsid=FSID)
    monkeypatch.setattr(mon_store, "observe", lambda: [store])
    return tmp_path


def remaining_files(host_root: Path) -> list[str]:
    """Return the files that still exist under `host_root`, as relative paths."""
    return sorted(
        str(path.relative_to(host_root)) for path in host_root.rglob("*") if path.is_file()
    )


def test_only_the_configuration_is_removed_by_default(run_module, host_root) -> None:
    result = run_module(ceph_host_files, fsid=FSID, daemons=DAEMONS)
    assert result["changed"]
    assert remaining_files(host_root) == [
        "data/crash/2030-01-02T03:04:05_x/meta",
        "data/crash/posted/2030-01-02T03:04:06_y/meta",
        "data/mon/ceph-a/store.db/x",
        f"data/mon/removed-ceph-c-{FSID}-1/x",
        f"data/mon/removed-ceph-c-{FOREIGN_FSID}-1/x",
        "data/osd/ceph-0/ceph_fsid",
        "data/osd/ceph-7/ceph_fsid",
        "etc/admin.keyring",
        "etc/mon.keyring",
    ]
    assert not (host_root / "records").exists()
    assert not run_module(ceph_host_files, fsid=FSID)["changed"]


def test_data_and_keys_are_removed_on_request(run_module, host_root) -> None:
    result = run_module(ceph_host_files, fsid=FSID, data=True, daemons=DAEMONS)
    assert result["removed"][-1] == str(host_root / "etc" / "ceph.conf")
    assert remaining_files(host_root) == [
        f"data/mon/removed-ceph-c-{FOREIGN_FSID}-1/x",
        "data/osd/ceph-7/ceph_fsid",
    ]
    assert (host_root / "data" / "crash" / "posted").is_dir()


def test_keyrings_of_applications_go_with_the_keys_unless_they_have_others_too(
    run_module, host_root
) -> None:
    single_user = host_root / "etc" / "one.keyring"
    two_users = host_root / "etc" / "two.keyring"
    single_user.write_text("[client.a]\nkey = k\n")
    two_users.write_text("[client.a]\nkey = k\n[client.b]\nkey = k\n")
    client_keyrings.RECORD.write_text(json.dumps([str(single_user), str(two_users)]))
    run_module(ceph_host_files, fsid=FSID, data=True, daemons=DAEMONS)
    assert (single_user.exists(), two_users.exists()) == (False, True)
    assert not (host_root / "records").exists()


def test_without_conf_keys_and_crashes_stay_beside_data_of_another_cluster(
    run_module, host_root
) -> None:
    (host_root / "etc" / "ceph.conf").unlink()
    run_module(ceph_host_files, fsid=FSID, data=True, daemons=DAEMONS)
    kept_files = {
        "etc/admin.keyring",
        "data/crash/2030-01-02T03:04:05_x/meta",
        "data/osd/ceph-7/ceph_fsid",
    }
    assert kept_files <= set(remaining_files(host_root))
    assert "data/mon/ceph-a/store.db/x" not in remaining_files(host_root)


def test_check_mode_removes_nothing(run_module, host_root) -> None:
    before = remaining_files(host_root)
    assert run_module(ceph_host_files, check=True, fsid=FSID, data=True, daemons=DAEMONS)["changed"]
    assert remaining_files(host_root) == before


def test_keys_and_conf_of_another_cluster_stay(run_module, host_root) -> None:
    conf = host_root / "etc" / "ceph.conf"
    conf.write_text(f"[global]\nfsid = {FOREIGN_FSID}\n")
    result = run_module(ceph_host_files, fsid=FSID, data=True, daemons=DAEMONS)
    assert {"etc/admin.keyring", "etc/ceph.conf", "etc/mon.keyring"} <= set(
        remaining_files(host_root)
    )
    assert result["kept"] == [f"{conf} of the cluster {FOREIGN_FSID}"]


def test_data_of_another_cluster_is_refused_before_anything_is_removed(
    run_module, host_root
) -> None:
    before = remaining_files(host_root)
    result = run_module(ceph_host_files, fsid=FSID, data=True, daemons=[{"type": "osd", "id": "7"}])
    assert result["failed"]
    assert FOREIGN_FSID in result["msg"]
    assert remaining_files(host_root) == before


def test_a_conf_of_others_stays_after_several_runs(run_module, host_root, record) -> None:
    conf = host_root / "etc" / "ceph.conf"
    foreign_text = f"[global]\nfsid = {FSID}\nmon_host = v2:192.0.2.1:3300\n"
    conf.write_text(foreign_text)
    record.write_text("{}")
    for _ in range(2):
        run_module(ceph_host_files, fsid=FSID)
        assert conf.read_text() == foreign_text


@needs_root
def test_the_record_of_our_lines_is_removed_with_the_last_one(
    run_module, host_root, record
) -> None:
    conf = str(host_root / "etc" / "ceph.conf")
    managed_file.write(managed_file.conf_file(conf, {"osd": {"crush_location": "host=a"}}))
    assert record.exists()
    run_module(ceph_host_files, fsid=FSID)
    assert (Path(conf).exists(), record.exists()) == (False, False)


def test_a_tool_stays_while_a_daemon_uses_it(run_module, host_root) -> None:
    drop_in = host_root / "systemd" / "ceph-osd@7.service.d" / "orchestrator.conf"
    drop_in.parent.mkdir(parents=True)
    drop_in.touch()
    run_module(ceph_host_files, fsid=FSID)
    assert "tools/activate" in remaining_files(host_root)


@needs_root
def test_records_of_interrupted_preparations_stay_with_the_data(run_module, host_root) -> None:
    prepare_records.write("/dev/disk/by-id/x", "/dev/sdb", 1, FSID, "raw")
    run_module(ceph_host_files, fsid=FSID)
    assert len(prepare_records.all_records()) == 1
    run_module(ceph_host_files, fsid=FSID, data=True)
    assert not (host_root / "records").exists()


@pytest.mark.parametrize("owner", [FSID, FOREIGN_FSID])
def test_crashes_of_containers_go_only_with_their_own_cluster(
    run_module, host_root, monkeypatch, owner
):
    monkeypatch.setattr(layout, "container_cluster_fsid", lambda: owner)
    (host_root / "etc/ceph.conf").unlink()
    (host_root / "data/osd/ceph-7/ceph_fsid").unlink()
    dump = host_root / "data" / owner / "crash/2030_z"
    daemon = host_root / "data" / owner / "mgr.x"
    dump.mkdir(parents=True)
    daemon.mkdir()
    (daemon / "unit.run").touch()
    assert str(dump) in file_paths.crash_dumps()

    run_module(ceph_host_files, fsid=FSID, data=True)

    is_foreign = owner == FOREIGN_FSID
    assert dump.exists() == is_foreign
    assert (host_root / "etc/admin.keyring").exists() == is_foreign
