"""Test how the mons on a host are found. `formed` means that a mon has been in a quorum."""

from pathlib import Path

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
    CephError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import (
    layout,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.mon import mon_store, monmap

VIEW = monmap.MonView(fsid="f", epoch=3, members=(monmap.Member("a", 0, ()),))


def fail_monmap_read(_mon_id: str) -> monmap.MonView:
    """Stand in for a read of the monmap that fails."""
    raise CephError(2, "no such file")


@pytest.fixture(autouse=True)
def mon_data_dir(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Return a fake /var/lib/ceph/mon. By default, no mon's socket or store can be read."""
    (tmp_path / "mon").symlink_to(tmp_path)
    monkeypatch.setattr(layout, "DATA", tmp_path)
    monkeypatch.setattr(monmap, "read_from_socket", fail_monmap_read)
    monkeypatch.setattr(monmap, "read_from_store", fail_monmap_read)
    return tmp_path


def test_a_folder_without_a_store_is_no_mon(mon_data_dir: Path) -> None:
    (mon_data_dir / "ceph-a").mkdir()
    assert mon_store.observe() == []


def test_a_running_mon_is_asked_and_a_stopped_ones_store_is_read(
    mon_data_dir: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (mon_data_dir / "ceph-a" / "store.db").mkdir(parents=True)
    monkeypatch.setattr(monmap, "read_from_store", lambda _: VIEW)
    (stopped,) = mon_store.observe()
    assert (stopped.id, stopped.fsid, stopped.epoch, stopped.members) == ("a", "f", 3, ("a",))
    monkeypatch.setattr(monmap, "read_from_socket", lambda _: monmap.MonView(fsid="f", epoch=0))
    assert [mon.formed for mon in mon_store.observe()] == [False]


def test_an_unreadable_store_counts_as_formed(mon_data_dir: Path) -> None:
    (mon_data_dir / "ceph-a" / "store.db").mkdir(parents=True)
    (mon,) = mon_store.observe()
    assert (mon.problem, mon.epoch, mon.formed) == ("no such file", -1, True)
