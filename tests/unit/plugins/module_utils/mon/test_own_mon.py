from pathlib import Path

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
    CephError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import (
    layout,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.mon import (
    local_mon,
    monmap,
)

COMPLETE_CONF = "[global]\nfsid = 0a1b2c3d-1111-4222-8333-444455556666\nmon_host = 10.1.2.1\n"
VIEW = monmap.MonView(
    state="leader",
    quorum=(0, 1),
    members=(
        monmap.Member("a", 0, ("v2:10.1.2.1:3300/0", "v1:10.1.2.1:6789/0")),
        monmap.Member("b", 1, ("v2:[fd00::2]:3300/0",)),
    ),
)
MONS = "[v2:10.1.2.1:3300,v1:10.1.2.1:6789],[v2:[fd00::2]:3300]"


@pytest.fixture
def host(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Set up a fake host with a mon in quorum, a complete ceph.conf and the admin key."""
    monkeypatch.delenv("CEPH_CONF", raising=False)
    monkeypatch.setattr(local_mon, "CONF", str(tmp_path / "ceph.conf"))
    monkeypatch.setattr(local_mon, "ADMIN_KEYRING", str(tmp_path / "admin.keyring"))
    (tmp_path / "mon").symlink_to(tmp_path)
    monkeypatch.setattr(layout, "DATA", tmp_path)
    monkeypatch.setattr(monmap, "read_from_socket", lambda _mon_id: VIEW)
    (tmp_path / "ceph.conf").write_text(COMPLETE_CONF)
    (tmp_path / "admin.keyring").touch()
    (tmp_path / "ceph-a" / "store.db").mkdir(parents=True)
    (tmp_path / "ceph-a" / "keyring").touch()
    return tmp_path


def test_complete_files_need_no_replacement(host: Path) -> None:
    assert host.exists()
    assert local_mon.fallback_client_arguments() == {}


@pytest.mark.parametrize("text", ["", "[global]\nmon_host =\n", "[osd]\ndebug_osd = 1\n", None])
def test_a_mon_gives_the_addresses_that_ceph_conf_lacks(host: Path, text: str | None) -> None:
    if text is None:
        (host / "ceph.conf").unlink()
    else:
        (host / "ceph.conf").write_text(text)
    assert local_mon.fallback_client_arguments() == {"mon_host": MONS}


def test_the_mons_own_key_replaces_a_lost_one(host: Path) -> None:
    (host / "admin.keyring").unlink()
    assert local_mon.fallback_client_arguments() == {
        "name": "mon.",
        "keyring": str(host / "mon" / "ceph-a" / "keyring"),
    }


def test_a_mon_that_is_stopped_or_has_no_quorum_gives_no_addresses(
    host: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (host / "ceph.conf").write_text("")
    monkeypatch.setattr(monmap, "read_from_socket", lambda _mon_id: monmap.MonView(state="probing"))
    assert local_mon.fallback_client_arguments() == {}

    def silent(_mon_id: str) -> monmap.MonView:
        raise CephError(111, "connection refused")

    monkeypatch.setattr(monmap, "read_from_socket", silent)
    assert local_mon.fallback_client_arguments() == {}


def test_a_configuration_in_ceph_conf_variable_is_kept(
    host: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (host / "ceph.conf").write_text("")
    monkeypatch.setenv("CEPH_CONF", "/elsewhere")
    assert local_mon.fallback_client_arguments() == {}
