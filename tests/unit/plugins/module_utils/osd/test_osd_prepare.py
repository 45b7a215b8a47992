"""Test the preparation of one device as an OSD.

The tests cover the stored record of the attempt, ceph-volume's output, the check afterwards, and
failures.

The imported `encode_label` builds the bytes of a BlueStore label with `OSD_UUID`. `PREPARED_LABEL`
is the label of a finished osd.3. An `Attempt` has a device's path, and an error message (`reason`)
if it failed.
"""

import contextlib
import stat
from collections.abc import Iterator
from pathlib import Path
from typing import Any, Self

import pytest
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.ceph.ceph_client import (
    CephError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common import managed_file
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.common.managed_file import (
    HostError,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.disk import (
    blank,
    bluestore_label,
    device_hold,
)
from ansible_collections.ceph_orchestrator.ceph.plugins.module_utils.osd import (
    ceph_volume_commands,
    ceph_volume_run,
    osd_prepare,
    osd_volumes,
    prepare_planner,
    prepare_records,
    prepare_recovery,
)

from orchestrator.ansible.kubernetes import jobs
from tests.unit.plugins.module_utils.disk.test_bluestore_label import FSID, OSD_UUID, encode_label

PARAMETERS: dict[str, Any] = {
    "fsid": FSID,
    "conf": {},
    "devices": [{"path": "/dev/sdb", "device_class": ""}],
    "allow_loop_devices": False,
    "bootstrap_key": "AQBOOTSTRAP",
    "cleaner_key": "AQCLEANER",
}
SHARE = osd_volumes.DeviceShare("block", "/dev/sdb", 2)
PREPARED_LABEL = bluestore_label.parse(
    encode_label({"ceph_fsid": FSID, "whoami": "3", "ready": "ready"})
)


class Host:
    """A fake host with one disk. Its methods replace ceph-volume and the access to the disk.

    A test sets:

    - `inspection`: the result of inspecting the disk
    - `label`: the label that is read after ceph-volume, or the error to raise
    - `failure`: the error of ceph-volume
    - `change_error`: the error of the last check before it

    The fake records:

    - `state_during_runs`: the bootstrap keyring and the number of records at each ceph-volume run
    - `open_devices`: the devices each time they are held open, and () each time they are released
    - `cleaned_up`: the names of the records that were cleaned up
    """

    def __init__(self, root: Path) -> None:
        self.keyring = root / "keyring"
        self.inspection = blank.Inspection("/dev/sdb", "/dev/sdb", type="disk", size=6 << 30)
        self.label: bluestore_label.Label | Exception | None = PREPARED_LABEL
        self.failure = ""
        self.state_during_runs: list[tuple[str, int]] = []
        self.cleaned_up: list[str] = []
        self.open_devices: list[tuple[str, ...]] = []
        self.change_error = ""
        self.commands: list[list[str]] = []

    def prepare(
        self, command: list[str], _environment: object, output: Path, descriptors: list[int]
    ) -> None:
        """Replace ceph-volume. It must inherit the lock, and the device must be held open."""
        records = prepare_records.all_records()
        self.state_during_runs.append((self.keyring.read_text(), len(records)))
        output.write_text(f"Running command: ceph osd new {OSD_UUID}\n")
        assert descriptors == [7]
        self.commands.append(command)
        assert self.open_devices[-1:] != [()]
        if self.failure:
            raise ceph_volume_run.CephVolumeError(self.failure)

    @contextlib.contextmanager
    def verify_and_keep_open(self, inspections: tuple[blank.Inspection, ...]) -> Iterator[None]:
        """Replace the check that the devices have not changed, which then holds them open."""
        if self.change_error:
            raise HostError(self.change_error)
        self.open_devices.append(tuple(inspection.device for inspection in inspections))
        yield
        self.open_devices.append(())

    def recover_attempt(self, record: prepare_records.PrepareRecord, _osds: object) -> str:
        """Replace the cleanup after a failed attempt."""
        assert self.open_devices[-1:] == [()]  # what it clears away must not be held
        self.cleaned_up.append(record.name)
        prepare_records.delete(record)
        return "its device is blank"

    def read(self, _path: str) -> bluestore_label.Label | None:
        if isinstance(self.label, Exception):
            raise self.label
        return self.label

    def run(self) -> list[osd_prepare.Attempt]:
        """Prepare the disk. 7 stands for the file descriptor of the host's lock."""
        return osd_prepare.prepare_all(PARAMETERS["devices"], PARAMETERS, None, 7)  # type: ignore[arg-type]


@pytest.fixture
def host(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Host:
    host = Host(tmp_path)
    monkeypatch.setattr(osd_prepare, "_KEYRING", str(host.keyring))
    monkeypatch.setattr(prepare_records, "FOLDER", tmp_path / "prepare")
    monkeypatch.setattr(managed_file, "uid_and_gid", lambda *_: (-1, -1))
    monkeypatch.setattr(blank, "inspect_device", lambda _path: host.inspection)
    monkeypatch.setattr(bluestore_label, "read", host.read)
    monkeypatch.setattr(device_hold, "verify_and_keep_open", host.verify_and_keep_open)
    monkeypatch.setattr(ceph_volume_run, "prepare", host.prepare)
    monkeypatch.setattr(prepare_recovery, "recover_attempt", host.recover_attempt)
    return host


def test_a_device_is_prepared(host: Host) -> None:
    assert host.run() == [osd_prepare.Attempt("/dev/sdb")]
    ((keyring, records),) = host.state_during_runs
    assert "AQBOOTSTRAP" in keyring
    assert "AQCLEANER" not in keyring
    assert records == 1
    assert host.commands == [["raw", "prepare", "--bluestore", "--data", "/dev/sdb"]]
    assert host.open_devices == [("/dev/sdb",), ()]
    assert prepare_records.all_records() == []
    assert not host.keyring.exists()


def test_a_device_that_is_no_longer_blank_is_left_alone(host: Host) -> None:
    host.inspection = blank.Inspection(
        "/dev/sdb", "/dev/sdb", type="disk", size=1, signatures=("ext4",)
    )
    assert host.run() == [osd_prepare.Attempt("/dev/sdb", "it holds ext4")]
    assert host.state_during_runs == []
    assert prepare_records.all_records() == []


def test_a_device_that_changed_before_the_write_is_left_alone(host: Host) -> None:
    host.change_error = "/dev/sdb has changed since it was looked at: it holds ext4"
    assert host.run() == [osd_prepare.Attempt("/dev/sdb", host.change_error)]
    assert (host.state_during_runs, host.cleaned_up, prepare_records.all_records()) == ([], [], [])


def test_a_failure_is_cleaned_up_at_once(host: Host) -> None:
    host.failure = "the disk is on fire"
    assert host.run() == [
        osd_prepare.Attempt("/dev/sdb", "the disk is on fire (its device is blank)")
    ]
    assert len(host.cleaned_up) == 1


@pytest.mark.parametrize(
    "label_afterwards",
    [
        None,
        bluestore_label.parse(encode_label({"ceph_fsid": FSID, "whoami": "3"})),
        bluestore_label.parse(encode_label({"ceph_fsid": "x", "whoami": "3", "ready": "ready"})),
        bluestore_label.LabelError("the BlueStore label is damaged"),
        OSError(5, "Input/output error"),
    ],
)
def test_a_missing_osd_is_a_failure_as_in_rook(
    host: Host, label_afterwards: bluestore_label.Label | Exception | None
) -> None:
    host.label = label_afterwards
    (attempt,) = host.run()
    assert "ceph-volume left no finished OSD of this cluster on it" in attempt.reason
    assert len(host.cleaned_up) == 1


@pytest.mark.parametrize(
    ("count", "expected_text"), [(2, ""), (1, "left 1 OSD on it where 2 were wanted")]
)
def test_with_lvm_all_wanted_osds_must_be_found(
    host: Host, monkeypatch: pytest.MonkeyPatch, count: int, expected_text: str
) -> None:
    osd = prepare_planner.lvm_list.LvmOsd(
        id=3, uuid=OSD_UUID, fsid=FSID, path="/dev/vg/lv", devices=("/dev/sdb",)
    )
    plan = prepare_planner.Plan(
        "volume",
        2,
        ceph_volume_commands.PrepareSettings("/dev/sdb"),
        {},
        (host.inspection,),
        (SHARE,),
    )
    monkeypatch.setattr(osd_volumes, "ensure_volume", lambda _share, uuid, _output: f"vg/{uuid}")
    monkeypatch.setattr(prepare_planner.PreparePlanner, "plan", lambda *_arguments: plan)
    monkeypatch.setattr(prepare_planner, "list_lvm_osds", lambda: [osd] * count)
    (attempt,) = host.run()
    assert expected_text in attempt.reason
    assert bool(expected_text) == bool(attempt.reason)
    assert len({command[-1] for command in host.commands}) == 2


def test_the_admins_own_bootstrap_key_is_restored(host: Host) -> None:
    host.keyring.write_text("[client.bootstrap-osd]\n\tkey = AQOWN\n")
    host.run()
    assert "AQOWN" in host.keyring.read_text()


def test_the_bootstrap_key_of_an_interrupted_run_is_not_restored(host: Host) -> None:
    host.keyring.write_text(osd_prepare._TEMPORARY_KEYRING_HEADER + "[client.bootstrap-osd]\n")
    host.run()
    assert not host.keyring.exists()


def test_left_secrets_are_removed(host: Host, monkeypatch: pytest.MonkeyPatch) -> None:
    swept: list[bool] = []
    monkeypatch.setattr(ceph_volume_run, "move_temporary_logs", lambda: swept.append(True))
    for text, survives in (
        ("[client.bootstrap-osd]\n", True),
        (osd_prepare._TEMPORARY_KEYRING_HEADER, False),
    ):
        host.keyring.write_text(text)
        osd_prepare.remove_leftover_secrets()
        assert host.keyring.exists() is survives
    assert swept == [True, True]


@pytest.mark.parametrize(
    ("meta", "uuids", "unfinished"),
    [
        ({"whoami": "3"}, (OSD_UUID,), True),
        ({"whoami": "3", "ready": "ready"}, (OSD_UUID,), False),
        ({"whoami": "3"}, (), False),
    ],
)
def test_unfinished_osds_of_ours_are_recognised(
    host: Host,
    monkeypatch: pytest.MonkeyPatch,
    meta: dict[str, str],
    uuids: tuple[str, ...],
    unfinished: bool,  # noqa: FBT001
) -> None:
    prepare_records.write("/dev/sdb", "/dev/sdb", 1, FSID, "raw")
    monkeypatch.setattr(prepare_records.PrepareRecord, "uuids", lambda _record: uuids)
    inspection = blank.Inspection(
        "/dev/sdb", "/dev/sdb", label=bluestore_label.parse(encode_label(meta))
    )
    assert osd_prepare.is_unfinished(inspection) is unfinished


def test_only_one_preparation_runs_at_a_time(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(osd_prepare, "_LOCK", tmp_path / "lock")
    monkeypatch.setattr(osd_prepare, "_LOCK_SECONDS", 0.0)
    monkeypatch.setattr(osd_prepare, "_LOCK_PAUSE", 0.01)
    with osd_prepare.hold_host_lock() as descriptor:
        assert descriptor > 0
        with pytest.raises(HostError, match="another preparation"), osd_prepare.hold_host_lock():
            pass
    with osd_prepare.hold_host_lock():
        pass


class Client:
    """A fake librados client that remembers the keyring it was given."""

    keyring_text_and_mode: tuple[str, int] = ("", 0)
    broken = False

    def __init__(self, name: str, keyring: str, timeout: float) -> None:
        mode = stat.S_IMODE(Path(keyring).stat().st_mode)
        type(self).keyring_text_and_mode = (Path(keyring).read_text(), mode)
        assert (name, timeout) == ("client.ceph-orchestrator-osd", 10.0)

    def __enter__(self) -> Self:
        if self.broken:
            raise CephError(13, "denied")
        return self

    def __exit__(self, *_details: object) -> None:
        pass

    def command(self, prefix: str, **arguments: Any) -> Any:
        if prefix == "osd purge-new":
            raise CephError(1, f"osd.{arguments['id']} is not new")
        states = [(["exists", "new"], 0, 0), (["exists", "new"], 0, 5), (["exists", "up"], 1, 5)]
        return {
            "osds": [
                {"osd": number, "uuid": str(number), "state": state, "up": up, "up_from": up_from}
                for number, (state, up, up_from) in enumerate(states)
            ]
        }


@pytest.fixture
def client(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> type[Client]:
    monkeypatch.setattr(osd_prepare, "CephClient", Client)
    monkeypatch.setattr(osd_prepare.cluster, "CONF", str(tmp_path / "ceph.conf"))
    monkeypatch.setattr(managed_file, "uid_and_gid", lambda *_: (-1, -1))
    monkeypatch.setattr(Client, "broken", False)
    return Client


def test_an_osd_is_new_until_it_has_been_up(client: type[Client]) -> None:
    with osd_prepare.connect_for_cleanup(PARAMETERS) as osds:
        assert {uuid: osd.new for uuid, osd in osds.osds_by_uuid().items()} == {
            "0": True,
            "1": False,
            "2": False,
        }
        with pytest.raises(HostError, match=r"osd\.2 is not new"):
            osds.purge_new(2)
    text, mode = client.keyring_text_and_mode
    assert "AQCLEANER" in text
    assert mode == 0o600


def test_a_refusal_of_the_cluster_is_an_error(
    client: type[Client], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(client, "broken", True)
    with pytest.raises(HostError, match="denied"), osd_prepare.connect_for_cleanup(PARAMETERS):
        pass


def test_all_pods_of_a_machine_share_the_lock() -> None:
    """The lock file must be in a folder that all pods of a machine share.

    Each pod has its own /run. A lock there would not stop another cluster from taking the
    disk.
    """
    cluster = {"metadata": {"name": "ceph", "namespace": "one", "uid": "1"}, "spec": {}}
    pod = jobs.job(cluster, "node-1")["spec"]["template"]["spec"]
    paths = {volume["name"]: volume["hostPath"]["path"] for volume in pod["volumes"]}
    mounts = {
        mount["mountPath"]: paths[mount["name"]] for mount in pod["containers"][0]["volumeMounts"]
    }
    assert mounts[str(osd_prepare._LOCK.parent)] == "/dev"


def test_the_admins_own_bootstrap_key_survives_a_crash(host: Host) -> None:
    admin_keyring = "[client.bootstrap-osd]\n\tkey = AQOWN\n"
    host.keyring.write_text(admin_keyring)
    with osd_prepare._bootstrap_keyring("AQTEMPORARY"):
        at_the_crash = host.keyring.read_text()
    host.keyring.write_text(at_the_crash)
    host.run()
    assert host.keyring.read_text() == admin_keyring
