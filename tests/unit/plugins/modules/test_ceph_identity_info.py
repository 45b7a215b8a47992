"""Test how the module reads a cluster's identity from a host: its fsid and its first two keys.

In the result, `offer` has a new fsid and new values for the missing keys. `formed` says that a mon
here has been in a quorum. Its monmap's epoch is 0 before the first quorum, and -1 if unreadable.
"""

from pathlib import Path

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph import keyring
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster import cluster
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import (
    managed_file,
    program,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.disk import devices
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.mon import mon_store
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_identity_info

OUR_FSID = "0a1b2c3d-1111-4222-8333-444455556666"
FOREIGN_FSID = "9f8e7d6c-aaaa-4bbb-8ccc-ddddeeeeffff"
KEY = "AQAASYNTHETICMARKERAAAAAAAAAAAAAAAAAAAA=="


@pytest.fixture(autouse=True)
def conf_dir(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Simulate a host without mons and disks, and return the folder of its conf and keyrings."""
    monkeypatch.setattr(cluster, "CONF", str(tmp_path / "ceph.conf"))
    monkeypatch.setattr(cluster, "ADMIN_KEYRING", str(tmp_path / "admin"))
    monkeypatch.setattr(cluster, "MON_KEYRING", str(tmp_path / "mon"))
    monkeypatch.setattr(mon_store, "observe", list)
    monkeypatch.setattr(devices, "collect", lambda _seconds: [])
    monkeypatch.setattr(program, "require", lambda _programs: None)
    monkeypatch.setattr(keyring, "new_key", lambda: "fresh")
    return tmp_path


def add_mon_data(
    monkeypatch: pytest.MonkeyPatch, fsid: str = OUR_FSID, epoch: int = 1, **more: str
) -> None:
    """Give the host the data directory of mon.a, with this fsid and monmap epoch."""
    mon = mon_store.MonStore("a", "/var/lib/ceph/mon/ceph-a", fsid, epoch, ("a",), **more)
    monkeypatch.setattr(mon_store, "observe", lambda: [mon])


def test_an_empty_host_offers_a_new_identity(run_module) -> None:
    result = run_module(ceph_identity_info)
    assert (result["fsid"], result["mon_key"], result["admin_key"]) == ("", "", "")
    assert (result["mons"], result["formed"]) == ([], False)
    assert result["offer"]["mon_key"] == "fresh"
    assert len(result["offer"]["fsid"]) == len(OUR_FSID)


def test_the_identity_of_an_interrupted_creation_is_found(run_module, conf_dir: Path) -> None:
    (conf_dir / "ceph.conf").write_text(f"[global]\nfsid = {OUR_FSID}\n")
    (conf_dir / "admin").write_text(keyring.render("client.admin", KEY))
    (conf_dir / "mon").write_text(keyring.render("mon.", KEY))
    result = run_module(ceph_identity_info)
    assert (result["fsid"], result["mon_key"], result["admin_key"]) == (OUR_FSID, KEY, KEY)
    assert result["offer"]["mon_key"] == ""


@pytest.mark.parametrize(("epoch", "formed"), [(0, False), (1, True), (-1, True)])
def test_a_cluster_counts_as_formed_unless_no_mon_had_a_quorum(
    run_module, monkeypatch: pytest.MonkeyPatch, epoch: int, formed: object
) -> None:
    add_mon_data(monkeypatch, epoch=epoch)
    assert run_module(ceph_identity_info, fsid=OUR_FSID)["formed"] is formed


def test_a_conf_of_another_cluster_is_refused_with_advice(run_module, conf_dir: Path) -> None:
    (conf_dir / "ceph.conf").write_text(f"[global]\nfsid = {FOREIGN_FSID}\n")
    message = run_module(ceph_identity_info, fsid=OUR_FSID)["msg"]
    assert OUR_FSID in message
    assert FOREIGN_FSID in message
    assert f"remove {conf_dir}/ceph.conf by hand" in message


def test_old_data_of_another_cluster_is_refused(
    run_module, monkeypatch: pytest.MonkeyPatch
) -> None:
    add_mon_data(monkeypatch, fsid=FOREIGN_FSID)
    message = run_module(ceph_identity_info, fsid=OUR_FSID)["msg"]
    assert "/var/lib/ceph/mon/ceph-a belongs to" in message


def test_two_clusters_on_one_host_are_refused_without_a_wanted_one(
    run_module, conf_dir: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    add_mon_data(monkeypatch)
    (conf_dir / "ceph.conf").write_text(f"[global]\nfsid = {FOREIGN_FSID}\n")
    assert run_module(ceph_identity_info)["failed"]


def test_an_unreadable_mon_is_an_error(run_module, monkeypatch: pytest.MonkeyPatch) -> None:
    add_mon_data(monkeypatch, fsid="", epoch=-1, problem="timeout")
    assert run_module(ceph_identity_info)["msg"].startswith("cluster state unknown")


def test_an_unreadable_mon_is_accepted_if_the_conf_names_the_cluster(
    run_module, monkeypatch: pytest.MonkeyPatch, conf_dir: Path
) -> None:
    add_mon_data(monkeypatch, fsid="", epoch=-1, problem="no space left")
    (conf_dir / "ceph.conf").write_text(f"[global]\nfsid = {OUR_FSID}\n")
    result = run_module(ceph_identity_info, fsid=OUR_FSID)
    assert (result["fsid"], result["formed"]) == (OUR_FSID, True)
    assert run_module(ceph_identity_info, fsid=FOREIGN_FSID)["msg"].startswith(
        "cluster state unknown"
    )
    assert run_module(ceph_identity_info)["msg"].startswith("cluster state unknown")


def test_clusters_of_osds_are_listed(run_module, monkeypatch: pytest.MonkeyPatch) -> None:
    label = {"id": 0, "uuid": "u", "fsid": FOREIGN_FSID}
    disk = devices.Device(name="sda", path="/dev/sda", type="disk", size=1, osd=label)
    monkeypatch.setattr(devices, "collect", lambda _seconds: [disk])
    assert run_module(ceph_identity_info, fsid=OUR_FSID)["osd_fsids"] == [FOREIGN_FSID]


def test_a_missing_program_is_reported_first(run_module, monkeypatch: pytest.MonkeyPatch) -> None:
    def missing(_programs: list[str]) -> None:
        raise managed_file.HostError("ceph-mon not found on store-a: install ceph-mon")

    monkeypatch.setattr(program, "require", missing)
    assert "install ceph-mon" in run_module(ceph_identity_info)["msg"]
