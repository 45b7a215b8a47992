"""Test the parsing of lsblk's output, including old releases and failures."""

import json

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import child
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.disk import (
    devices,
    lsblk,
    sysfs,
)

from tests.fakes.listings import lsblk_device


def test_mounts_and_old_number_formats() -> None:
    text = json.dumps(
        {
            "blockdevices": [
                lsblk_device(
                    "sda", size="480103981056", ro="0", rota="1", rm="0", mountpoint="/old"
                ),
                lsblk_device("sdb", mountpoints=["/", None, "[SWAP]"], rota="0"),
            ]
        }
    )
    old, new = lsblk.parse(text.replace('"mountpoints": [null]', '"mountpoints": null'))
    assert (old.size, old.read_only, old.rotational) == (480103981056, False, True)
    assert old.mountpoints == ("/old",)
    assert new.mountpoints == ("/", "[SWAP]")
    assert not new.rotational


@pytest.mark.parametrize(
    "model", [r"odd\x20model", "tab\there", "caf\u00e9 \u2603", r"raw\xff", '"quoted"']
)
def test_odd_names_never_break_the_result(model: str) -> None:
    raw = json.dumps(lsblk_device("sda", model="MODEL")).replace("MODEL", model.replace('"', '\\"'))
    (device,) = lsblk.parse(f'{{"blockdevices": [{raw}]}}')
    assert json.dumps(device.result()).encode()
    assert model[:3].strip() in device.model


@pytest.mark.parametrize("text", ["", "[]", "{", "no such column"])
def test_an_unreadable_list_is_an_error_and_not_empty(text: str) -> None:
    with pytest.raises(devices.DeviceError):
        lsblk.parse(text)


def test_an_older_lsblk_gets_fewer_columns(monkeypatch: pytest.MonkeyPatch) -> None:
    asked: list[str] = []

    def output(command: list[str], _seconds: float) -> tuple[int, str, str]:
        asked.append(command[-1])
        if "MOUNTPOINTS" in command[-1]:
            return 1, "", "lsblk: unknown column: MOUNTPOINTS"
        return 0, '{"blockdevices": []}', ""

    monkeypatch.setattr(child, "run_with_timeout", output)
    assert lsblk.parse(lsblk._lsblk()) == []
    assert len(asked) == 2


@pytest.mark.parametrize("failure", [FileNotFoundError(2, "lsblk"), TimeoutError("no answer")])
def test_a_missing_or_hanging_lsblk_is_an_error(
    monkeypatch: pytest.MonkeyPatch, failure: Exception
) -> None:
    def output(_command: list[str], _seconds: float) -> tuple[int, str, str]:
        raise failure

    monkeypatch.setattr(child, "run_with_timeout", output)
    with pytest.raises(devices.DeviceError, match="lsblk"):
        lsblk._lsblk()


def test_an_empty_line_of_lsblk_is_skipped() -> None:
    text = json.dumps({"blockdevices": [{}, None, lsblk_device("sdd"), {"name": None}]})
    assert [device.name for device in lsblk.parse(text)] == ["sdd"]


def test_the_list_counts_whatever_the_exit_code_is(monkeypatch: pytest.MonkeyPatch) -> None:
    text = json.dumps({"blockdevices": [lsblk_device("sdd")]})
    complaint = "lsblk: /dev/sr0: not a block device"
    monkeypatch.setattr(child, "run_with_timeout", lambda _command, _seconds: (32, text, complaint))
    assert [device.name for device in lsblk.collect([])] == ["sdd"]


def test_the_kernels_list_replaces_a_hanging_lsblk(monkeypatch: pytest.MonkeyPatch) -> None:
    def output(_command: list[str], _seconds: float) -> tuple[int, str, str]:
        raise TimeoutError("no answer within 5 s")

    monkeypatch.setattr(child, "run_with_timeout", output)
    monkeypatch.setattr(sysfs, "tree", lambda: [lsblk_device("sdd")])
    errors: list[str] = []
    assert [device.name for device in lsblk.collect(errors)] == ["sdd"]
    assert errors == ["lsblk: no answer within 5 s; the devices are those that the kernel lists"]
    monkeypatch.setattr(sysfs, "tree", list)
    with pytest.raises(devices.DeviceError, match="no answer"):
        lsblk.collect(errors)


def test_the_result_for_sixty_devices_is_small() -> None:
    nodes = [
        lsblk_device(f"sd{number}", model="M" * 40, serial="S" * 20, wwn="0x5000c500a1b2c3d4")
        for number in range(60)
    ]
    parsed_devices = lsblk.parse(json.dumps({"blockdevices": nodes}))
    for device in parsed_devices:
        device.links = tuple(f"/dev/disk/by-{kind}/{'x' * 40}" for kind in "abcde")
        device.osd = {"id": 1000, "uuid": "u" * 36, "fsid": "f" * 36, "description": "main"}
    assert len(json.dumps([device.result() for device in parsed_devices])) < 60_000
