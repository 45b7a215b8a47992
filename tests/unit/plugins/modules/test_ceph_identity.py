"""Test how the module writes a cluster's identity to a host: its fsid and its first two keys."""

from pathlib import Path

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph import keyring
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.cluster import cluster
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import managed_file
from ansible_collections.ceph_orchestrator.ceph.plugins.modules import ceph_identity

OUR_FSID = "0a1b2c3d-1111-4222-8333-444455556666"
ADMIN = "AQAASYNTHETICADMINKEYAAAAAAAAAAAAAAAAAA=="
MON = "AQAASYNTHETICMONKEYAAAAAAAAAAAAAAAAAAAA=="
IDENTITY_ARGUMENTS = {"fsid": OUR_FSID, "mon_key": MON, "admin_key": ADMIN}


@pytest.fixture(autouse=True)
def conf_dir(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Move ceph.conf and both keyrings to a temporary folder, and return the folder."""
    monkeypatch.setattr(cluster, "CONF", str(tmp_path / "ceph.conf"))
    monkeypatch.setattr(cluster, "ADMIN_KEYRING", str(tmp_path / "admin"))
    monkeypatch.setattr(cluster, "MON_KEYRING", str(tmp_path / "mon"))
    status = tmp_path.stat()
    monkeypatch.setattr(managed_file, "uid_and_gid", lambda *_: (status.st_uid, status.st_gid))
    return tmp_path


def test_only_the_owner_can_read_the_keyrings(run_module, conf_dir: Path) -> None:
    result = run_module(ceph_identity, **IDENTITY_ARGUMENTS)
    assert result["written"] == [str(conf_dir / name) for name in ("ceph.conf", "admin", "mon")]
    assert keyring.key_of((conf_dir / "admin").read_text(), "client.admin") == ADMIN
    mon = (conf_dir / "mon").read_text()
    assert (keyring.key_of(mon, "mon."), keyring.key_of(mon, "client.admin")) == (MON, ADMIN)
    assert {(conf_dir / name).stat().st_mode & 0o777 for name in ("admin", "mon")} == {0o600}


def test_a_second_time_nothing_changes(run_module) -> None:
    run_module(ceph_identity, **IDENTITY_ARGUMENTS)
    assert run_module(ceph_identity, **IDENTITY_ARGUMENTS)["changed"] is False


def test_keys_are_not_shown(run_module) -> None:
    result = run_module(ceph_identity, check=True, **IDENTITY_ARGUMENTS)
    assert result["changed"]
    assert ADMIN not in str(result)
    assert MON not in str(result)


def test_check_mode_writes_nothing(run_module, conf_dir: Path) -> None:
    run_module(ceph_identity, check=True, **IDENTITY_ARGUMENTS)
    assert list(conf_dir.iterdir()) == []


def test_other_lines_of_ceph_conf_stay(run_module, conf_dir: Path) -> None:
    (conf_dir / "ceph.conf").write_text("# mine\n[global]\nms_bind_ipv6 = true\n")
    run_module(ceph_identity, **IDENTITY_ARGUMENTS)
    text = (conf_dir / "ceph.conf").read_text()
    assert text == f"# mine\n[global]\nms_bind_ipv6 = true\nfsid = {OUR_FSID}\n"


@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("ceph.conf", "[global]\nfsid = 9f8e7d6c-aaaa-4bbb-8ccc-ddddeeeeffff\n"),
        ("admin", keyring.render("client.admin", MON)),
        ("mon", keyring.render("mon.", ADMIN)),
    ],
)
def test_an_identity_of_another_cluster_is_never_replaced(
    run_module, conf_dir: Path, name: str, text: str
) -> None:
    (conf_dir / name).write_text(text)
    result = run_module(ceph_identity, **IDENTITY_ARGUMENTS)
    assert "refused" in result["msg"]
    assert MON not in result["msg"]
    assert [path.name for path in conf_dir.iterdir()] == [name]
    assert (conf_dir / name).read_text() == text
