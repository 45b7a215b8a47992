"""Test the search for other clusters on a host. `keeper` says what manages such a cluster."""

from pathlib import Path
from typing import Any

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import (
    layout,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.host import other_clusters
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.systemd import unit_states

FSID = "9f8e7d6c-aaaa-4bbb-8ccc-ddddeeeeffff"
CONTAINER = """\
[Service]
ExecStartPre=-/usr/bin/rm -f /%t/%n-pid /%t/%n-cid
ExecStart=/usr/bin/podman run --rm --name ceph-mon-%i \\
  quay.io/ceph/daemon
"""
PACKAGED = "[Service]\nExecStart=/usr/bin/ceph-mon -f --cluster ${CLUSTER} --id %i\n"


class Host:
    """A fake host with running systemd units. Its folders are in a temporary folder."""

    def __init__(self, root: Path) -> None:
        self.root = root
        self.active: list[str] = []
        self.requested_patterns: list[list[str]] = []

    def put(self, path: str, text: str = "x") -> None:
        """Write a file on the fake host."""
        target = self.root / path
        target.parent.mkdir(parents=True, exist_ok=True)
        target.write_text(text)

    def running(self, patterns: list[str]) -> list[str]:
        """Return the active units, and log the requested patterns."""
        self.requested_patterns.append(patterns)
        return self.active

    def detected_clusters(self) -> list[dict[str, Any]]:
        """Return the clusters that are detected, with paths relative to the fake host."""
        errors: list[str] = []
        clusters = other_clusters.collect(errors)
        assert errors == []
        return [
            {**cluster, "path": cluster["path"].removeprefix(f"{self.root}/")}
            for cluster in clusters
        ]


@pytest.fixture
def host(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Host:
    fake_host = Host(tmp_path)
    monkeypatch.setattr(other_clusters, "DATA", tmp_path / "ceph")
    monkeypatch.setattr(other_clusters, "ROOK", tmp_path / "rook")
    monkeypatch.setattr(other_clusters, "CONF", tmp_path / "etc/ceph.conf")
    monkeypatch.setattr(layout, "UNITS", tmp_path / "units")
    monkeypatch.setattr(unit_states, "ETC", tmp_path / "units")
    monkeypatch.setattr(unit_states, "active_names", fake_host.running)
    return fake_host


def test_no_process_is_started_on_a_host_without_other_clusters(host: Host) -> None:
    host.put("ceph/mon/ceph-a/keyring")
    host.put("ceph/osd/ceph-3/keyring")
    host.put("ceph/crash/posted/x")
    host.put("units/ceph-mon.target.wants/ceph-mon@a.service", PACKAGED)
    host.put("units/ceph-mon@.service", PACKAGED)
    assert host.detected_clusters() == []
    assert host.requested_patterns == []


def test_cephadm_s_folder_and_units(host: Host) -> None:
    host.put(f"ceph/{FSID}/mon.ceph-1/keyring")
    host.put(f"ceph/{FSID}/osd.3/keyring")
    host.put(f"ceph/{FSID}/cephadm.0a1b2c", "a program")
    host.put(f"ceph/{FSID}/removed/osd.9_2026/keyring")
    host.active = [f"ceph-{FSID}@mon.ceph-1.service"]
    assert host.detected_clusters() == [
        {
            "fsid": FSID,
            "keeper": "cephadm",
            "path": f"ceph/{FSID}",
            "daemons": ["mon.ceph-1", "osd.3"],
            "running": True,
        }
    ]
    assert host.requested_patterns == [[f"ceph-{FSID}@*.service"]]


def test_units_show_cephadms_cluster_if_its_folder_is_not_mounted(host: Host) -> None:
    host.put(f"units/ceph-{FSID}.target.wants/ceph-{FSID}@mon.ceph-1.service")
    (cluster,) = host.detected_clusters()
    assert (cluster["fsid"], cluster["daemons"], cluster["running"]) == (
        FSID,
        ["mon.ceph-1"],
        False,
    )


def test_an_empty_folder_of_cephadm_is_ignored(host: Host) -> None:
    host.put(f"ceph/{FSID}/config/ceph.conf")
    assert host.detected_clusters() == []


def test_units_of_ceph_ansible_that_start_containers(host: Host) -> None:
    host.put("units/ceph-mon@.service", CONTAINER)
    host.put("ceph/mon/ceph-store-1/keyring")
    host.put("etc/ceph.conf", f"[global]\nfsid = {FSID}\n")
    host.active = ["ceph-mon@store-1.service"]
    assert host.detected_clusters() == [
        {
            "fsid": FSID,
            "keeper": "ceph-ansible",
            "path": "units/ceph-mon@.service",
            "daemons": ["mon.store-1"],
            "running": True,
        }
    ]


@pytest.mark.parametrize(
    ("file", "fsid"),
    [
        (("rook-ceph/rook-ceph.config", f"[global]\nfsid = {FSID}\n"), FSID),
        ((f"rook-ceph/{FSID}_11111111-0000-4000-8000-000000000003/keyring", "x"), FSID),
        (("rook-ceph/log/ceph-mon.a.log", "x"), ""),
    ],
    ids=["its configuration", "an OSD's folder", "nothing"],
)
def test_mon_stores_of_rook(host: Host, file: tuple[str, str], fsid: str) -> None:
    """`file` is the path and the text of a file that may reveal the fsid."""
    host.put("rook/mon-a/data/store.db/CURRENT")
    path, text = file
    host.put(f"rook/{path}", text)
    (cluster,) = host.detected_clusters()
    assert (cluster["fsid"], cluster["keeper"], cluster["daemons"]) == (fsid, "Rook", ["mon.a"])


def test_a_cluster_with_another_name(host: Host) -> None:
    host.put("ceph/mon/ceph-a/store.db/CURRENT")
    host.put(f"ceph/mon/removed-ceph-b-{FSID}-1/store.db/CURRENT")
    host.put("ceph/mon/backup-store-1/store.db/CURRENT")
    host.put("etc/backup.conf", f"[global]\nfsid = {FSID}\n")
    (cluster,) = host.detected_clusters()
    assert (cluster["fsid"], cluster["keeper"]) == (FSID, "another name")
    assert (cluster["path"], cluster["daemons"]) == ("ceph/mon/backup-store-1", ["mon.store-1"])


def test_rooks_folder_without_a_mon_is_ignored(host: Host) -> None:
    host.put("rook/rook-ceph/log/ceph-osd.3.log")
    assert host.detected_clusters() == []
