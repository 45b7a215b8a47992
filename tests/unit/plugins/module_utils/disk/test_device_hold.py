"""A device is left alone if it changes between the check and the write.

The device is held open during that time, so that it keeps its name.
"""

import os
from collections.abc import Iterable
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common.managed_file import (
    HostError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.disk import blank, device_hold

LINK = "/dev/disk/by-id/wwn-0x1"


class Machine:
    """Two fake disks. `seen` has their first inspections, and `now` what a new one returns."""

    def __init__(self, folder: Path) -> None:
        self.disk, self.fast = folder / "sdb", folder / "nvme0n1"
        for path in (self.disk, self.fast):
            path.write_bytes(bytes(4096))
        self.seen = (
            blank.Inspection(LINK, str(self.disk), type="disk", size=6 << 30),
            blank.Inspection(str(self.fast), str(self.fast), type="disk", size=6 << 30),
        )
        self.now = {inspection.path: inspection for inspection in self.seen}
        self.open_then: set[str] = set()

    def looks(self, paths: Iterable[str]) -> dict[str, blank.Inspection]:
        """Stand in for `inspect_devices`, and note in `open_then` which files are open."""
        self.open_then = open_paths()
        return {path: self.now[path] for path in paths}


def open_paths() -> set[str]:
    """Return the paths of the files that this process has open."""
    return {os.path.realpath(descriptor) for descriptor in Path("/proc/self/fd").iterdir()}


@pytest.fixture
def machine(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Machine:
    machine = Machine(tmp_path)
    monkeypatch.setattr(blank, "inspect_devices", machine.looks)
    return machine


def test_devices_stay_open_from_the_last_check_until_they_are_written(
    machine: Machine,
) -> None:
    both = {str(machine.disk), str(machine.fast)}
    with device_hold.verify_and_keep_open(machine.seen):
        assert both <= machine.open_then
        assert both <= open_paths()
    assert not both & open_paths()


@pytest.mark.parametrize("which", [0, 1])
@pytest.mark.parametrize(
    ("fields", "words"),
    [
        ({"signatures": ("ext4",)}, "it holds ext4"),
        ({"mountpoint": "/srv"}, "it is mounted on /srv"),
        ({"children": ("/dev/sdb1",)}, "it has partitions or holders: /dev/sdb1"),
        ({"in_use": True}, "another program uses it"),
        ({"problem": "it does not exist"}, "it does not exist"),
        ({"device": "/dev/sdc"}, "it is /dev/sdc now"),
        ({"size": 7 << 30}, "it is /.* now"),
    ],
)
def test_a_changed_device_is_left_alone(
    machine: Machine, which: int, fields: dict[str, Any], words: str
) -> None:
    inspection = machine.seen[which]
    machine.now[inspection.path] = replace(inspection, **fields)
    with (
        pytest.raises(
            HostError, match=f"{inspection.path} has changed since it was looked at: {words}"
        ),
        device_hold.verify_and_keep_open(machine.seen),
    ):
        pytest.fail("it would be written")
    assert str(machine.disk) not in open_paths()


def test_a_missing_device_is_an_error(machine: Machine) -> None:
    machine.fast.unlink()
    with (
        pytest.raises(HostError, match="cannot be opened any more: No such file"),
        device_hold.verify_and_keep_open(machine.seen),
    ):
        pytest.fail("it would be written")
    assert str(machine.disk) not in open_paths()
