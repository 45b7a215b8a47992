"""Test the list of a node's disks in Rook's format, and when it is written.

The discovery polls for disk events every `LOOK_SECONDS`; each call of `is_scan_due` is one poll.
`scan_and_publish` returns an error message, or "".
"""

import io
import json
import os
import subprocess
import threading
from pathlib import Path

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.disk import sysfs, udev
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    api as kubernetes_api,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.kubernetes import (
    discovery as kubernetes_discovery,
)

LINK = "disk/by-id/wwn-0x5000"


class Machine:
    """A /sys/class/block and udev's database in temporary folders."""

    def __init__(self, root: Path) -> None:
        self.block = root / "block"
        self.udev_database = root / "data"
        self.block.mkdir()
        self.udev_database.mkdir()

    def plug(self, name: str, number: str, size: int = 8, **properties: str) -> None:
        """Add a disk. `number` is MAJOR:MINOR, `size` is in sectors. `properties` are udev's."""
        folder = self.block / name
        folder.mkdir()
        for file, text in (("dev", number), ("size", size), ("ro", 0)):
            (folder / file).write_text(f"{text}\n")
        self.write_udev_entry(number, **properties)

    def write_udev_entry(self, number: str, **properties: str) -> None:
        """Write a disk's entry in udev's database: a link and properties."""
        lines = [f"S:{LINK}-{number}", *(f"E:{key}={value}" for key, value in properties.items())]
        (self.udev_database / f"b{number}").write_text("\n".join(lines))


@pytest.fixture
def machine(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Machine:
    """Return a fake machine with one disk, sda, which holds ext4."""
    fake_machine = Machine(tmp_path)
    monkeypatch.setattr(sysfs, "BLOCK", fake_machine.block)
    monkeypatch.setattr(udev, "DATABASE", fake_machine.udev_database)
    fake_machine.plug("sda", "8:0", ID_SERIAL_SHORT="S1", ID_FS_TYPE="ext4", ID_FS_UUID="u-1")
    return fake_machine


@pytest.fixture
def written_config_maps(monkeypatch: pytest.MonkeyPatch) -> list:
    """Return a list that collects the ConfigMaps that the discovery writes."""
    config_maps: list = []

    def published(node, namespace, devices):
        config_maps.append(kubernetes_discovery.config_map(node, namespace, devices))
        return ""

    monkeypatch.setattr(kubernetes_discovery, "publish_in_subprocess", published)
    return config_maps


def test_a_disk_is_listed_in_rooks_form(machine: Machine) -> None:
    machine.plug("sdb", "8:16", size=16, ID_MODEL="Fast", ID_WWN="0x5000")
    first, second = kubernetes_discovery.devices()
    assert (first["name"], first["filesystem"], first["empty"]) == ("sda", "ext4", False)
    assert (first["uuid"], first["serial"]) == ("u-1", "S1")
    assert (second["name"], second["size"], second["empty"]) == ("sdb", 16 * 512, True)
    assert (second["model"], second["wwn"], second["type"]) == ("Fast", "0x5000", "disk")
    assert second["devLinks"] == f"/dev/{LINK}-8:16"
    assert (second["real-path"], second["kernel-name"]) == ("/dev/sdb", "sdb")


def test_a_partition_names_its_disk_which_is_not_empty(machine: Machine) -> None:
    (machine.block / "sdb" / "sdb1").mkdir(parents=True)
    for name, folder in (("sdb", ""), ("sdb1", "sdb1")):
        device_folder = machine.block / "sdb" / folder
        for file, text in (("dev", f"8:{name}"), ("size", "8")):
            (device_folder / file).write_text(text)
    (machine.block / "sdb" / "sdb1" / "partition").write_text("1")
    (machine.block / "sdb1").symlink_to(machine.block / "sdb" / "sdb1")
    by_name = {device["name"]: device for device in kubernetes_discovery.devices()}
    assert (by_name["sdb"]["hasChildren"], by_name["sdb"]["empty"]) == (True, False)
    assert (by_name["sdb1"]["parent"], by_name["sdb1"]["type"]) == ("sdb", "part")


def test_drives_without_a_medium_are_left_out(machine: Machine) -> None:
    machine.plug("sr0", "11:0", size=0)
    assert [device["name"] for device in kubernetes_discovery.devices()] == ["sda"]


def test_the_map_has_rooks_name_and_labels(machine: Machine) -> None:
    body = kubernetes_discovery.config_map("node-1", "rook-ceph", kubernetes_discovery.devices())
    assert body["metadata"] == {
        "name": "local-device-node-1",
        "namespace": "rook-ceph",
        "labels": {"app": "rook-discover", "rook.io/node": "node-1"},
    }
    assert [device["name"] for device in json.loads(body["data"]["devices"])] == ["sda"]


def test_disks_are_read_at_first_and_after_a_change(machine: Machine) -> None:
    discovery = kubernetes_discovery.Discovery("node-1", "rook-ceph")
    assert discovery.is_scan_due()
    discovery._polls_until_scan = 9
    assert not discovery.is_scan_due()
    machine.plug("sdb", "8:16")
    assert discovery.is_scan_due()
    os.utime(machine.udev_database / "b8:0", ns=(1, 1))
    assert discovery.is_scan_due()
    assert not discovery.is_scan_due()


def test_disks_are_also_read_at_intervals(machine: Machine, written_config_maps: list) -> None:
    seconds = 3 * kubernetes_discovery.LOOK_SECONDS
    discovery = kubernetes_discovery.Discovery("node-1", "rook-ceph", seconds)
    discovery.is_scan_due()
    discovery.scan_and_publish()
    assert [discovery.is_scan_due() for _ in range(4)] == [False, False, True, True]


def test_an_unchanged_list_is_written_once(machine: Machine, written_config_maps: list) -> None:
    discovery = kubernetes_discovery.Discovery("node-1", "rook-ceph")
    assert [discovery.scan_and_publish(), discovery.scan_and_publish()] == ["", ""]
    assert len(written_config_maps) == 1
    machine.plug("sdb", "8:16")
    discovery.scan_and_publish()
    assert len(json.loads(written_config_maps[1]["data"]["devices"])) == 2


def test_a_failed_write_is_tried_again(machine: Machine, monkeypatch: pytest.MonkeyPatch) -> None:
    answers = ["the API server is gone", ""]
    monkeypatch.setattr(kubernetes_discovery, "publish_in_subprocess", lambda *_: answers.pop(0))
    discovery = kubernetes_discovery.Discovery("node-1", "rook-ceph")
    discovery.is_scan_due()
    assert discovery.scan_and_publish() == "the API server is gone"
    assert discovery.is_scan_due()
    assert discovery.scan_and_publish() == ""
    assert not discovery.is_scan_due()


def test_it_runs_until_it_is_stopped(machine: Machine, written_config_maps: list) -> None:
    stopped = threading.Event()
    discovery = kubernetes_discovery.Discovery("node-1", "rook-ceph")
    thread = threading.Thread(target=discovery.run, args=(stopped,))
    thread.start()
    while not written_config_maps:
        assert thread.is_alive()
    stopped.set()
    thread.join(5)
    assert not thread.is_alive()


def test_the_error_is_the_last_line_of_the_writer(monkeypatch: pytest.MonkeyPatch) -> None:
    def run(argv, **_options):
        return subprocess.CompletedProcess(argv, 1, "", "Traceback\ncreate ConfigMap: 403\n")

    monkeypatch.setattr(subprocess, "run", run)
    assert (
        kubernetes_discovery.publish_in_subprocess("node-1", "rook-ceph", [])
        == "create ConfigMap: 403"
    )


def test_the_configmap_is_applied(monkeypatch: pytest.MonkeyPatch) -> None:
    applied_names = []

    class Api:
        def __init__(self, namespace):
            assert namespace == "rook-ceph"

        def apply(self, body):
            applied_names.append(body["metadata"]["name"])

    monkeypatch.setattr(kubernetes_api, "Api", Api)
    body = kubernetes_discovery.config_map("node-1", "rook-ceph", [])
    monkeypatch.setattr(kubernetes_discovery.sys, "stdin", io.StringIO(json.dumps(body)))
    kubernetes_discovery.main([kubernetes_discovery.PUBLISH])
    assert applied_names == ["local-device-node-1"]
