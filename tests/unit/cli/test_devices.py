"""`orchestrator devices` lists every disk and says whether it is used.

Fixtures of conftest.py: `orchestrator` runs the command. "F" and "I" stand for the paths of the
manifest and the inventory. `orchestrator_with_cluster` is `orchestrator` after a run has built the
cluster. `fake_runner` replaces the Ansible runner; `fake_runner.machines` simulates the hosts, and
its `runs` lists the playbooks that ran.
"""

import json

import pytest
import yaml

from orchestrator.model.disks.smart import Smart
from orchestrator.workstation.procedures import disks


def test_devices_tells_of_every_disk_and_touches_nothing(orchestrator, fake_runner):
    fake_runner.machines.machines["store-2"].disks[0].content = "ext4"

    result = orchestrator("devices", "-f", "F", "-i", "I")

    assert (result.exit_code, fake_runner.machines.runs) == (0, ["facts.yml"])
    rows = [" ".join(line.split()) for line in result.stdout.splitlines() if "store-" in line]
    assert rows == [
        "store-1 /dev/disk/by-id/wwn-sda 10.0 GiB selected Selected matched by useAllDevices",
        "store-2 /dev/disk/by-id/wwn-sda 10.0 GiB skipped Filesystem holds ext4",
        "store-3 /dev/disk/by-id/wwn-sda 10.0 GiB selected Selected matched by useAllDevices",
    ]


@pytest.mark.parametrize(("form", "load"), [("json", json.loads), ("yaml", yaml.safe_load)])
def test_devices_as_a_document_with_the_hosts_that_did_not_answer(
    orchestrator_with_cluster, fake_runner, form, load
):
    fake_runner.machines.machines["store-3"].reachable = False

    result = orchestrator_with_cluster("devices", "-f", "F", "-i", "I", "-o", form)

    document = load(result.stdout)
    assert result.exit_code == 0
    assert [(device["host"], device["state"]) for device in document["devices"]] == [
        ("store-1", "osd.0"),
        ("store-2", "osd.1"),
    ]
    assert [(host["host"], host["code"]) for host in document["hosts"]] == [
        ("store-3", "HostUnreachable")
    ]


NODES = "{nodes: [{name: store-x}, {name: store-1, devices: [{name: sdz}]}]}"


def test_missing_nodes_and_devices_of_the_manifest_are_listed(orchestrator, tmp_path):
    path = tmp_path / "cluster.yaml"
    path.write_text(path.read_text().replace("{useAllNodes: true, useAllDevices: true}", NODES))

    table = orchestrator("devices", "-f", "F", "-i", "I")
    document = orchestrator("devices", "-f", "F", "-i", "I", "-o", "json")

    known = "it has store-1, store-2, store-3"
    node = f"storage.nodes names store-x, and the inventory has no such host for OSDs; {known}"
    assert (table.exit_code, document.exit_code) == (0, 0)
    assert f"NodeNotFound: {node}" in table.stdout.splitlines()
    assert json.loads(document.stdout)["unmatched"] == [
        {"host": None, "code": "NodeNotFound", "message": node},
        {
            "host": "store-1",
            "code": "DeviceNotFound",
            "message": "no device of this host is named sdz",
        },
    ]


def test_devices_without_any_answer_exits_with_1(orchestrator, fake_runner):
    fake_runner.broken = "ansible"

    result = orchestrator("devices", "-f", "F", "-i", "I")

    assert (result.exit_code, result.stdout) == (1, "")


@pytest.mark.parametrize(
    ("words", "hosts"),
    [
        ("--host store-1 --host store-2", ["store-1", "store-2"]),
        ("--state skipped", ["store-2"]),
        ("--state selected --state osd", ["store-1", "store-3"]),
        ("--host store-2 --state selected", []),
        ("--state failing", ["store-3"]),
    ],
)
def test_devices_takes_hosts_and_states(orchestrator, fake_runner, monkeypatch, words, hosts):
    fake_runner.machines.machines["store-2"].disks[0].content = "ext4"
    health = {(f"store-{n}", "/dev/sda"): Smart(passed=n != 3, wear=0, defects=0) for n in (1, 3)}
    monkeypatch.setattr(disks, "health", lambda *_: health)

    result = orchestrator("devices", "-f", "F", "-i", "I", "-o", "json", *words.split())

    assert [device["host"] for device in json.loads(result.stdout)["devices"]] == hosts


def test_a_mistyped_host_is_no_empty_list(orchestrator):
    result = orchestrator("devices", "-f", "F", "-i", "I", "--host", "stor-1")

    assert result.exit_code == 2
    assert (
        "--host stor-1: the cluster has no such host; it has, for example, store-1" in result.stderr
    )
