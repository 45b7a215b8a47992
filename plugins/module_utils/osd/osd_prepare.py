"""Creates OSDs on blank devices with ceph-volume, one device at a time.

`prepare_records` records each device before ceph-volume writes to it. `prepare_recovery` cleans up
after a failed or interrupted attempt.
"""

from __future__ import annotations

import contextlib
import fcntl
import tempfile
import uuid
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Any

from ..ceph import keyring
from ..ceph.ceph_client import CephClient, CephError
from ..cluster import cluster
from ..common import managed_file
from ..common.managed_file import HostError
from ..disk import blank, bluestore_label, device_hold
from ..shared import polling
from ..shared.stored import OSD_CLEANER
from ..shared.wording import pluralize
from . import (
    ceph_volume_commands,
    ceph_volume_run,
    osd_volumes,
    prepare_cleanup,
    prepare_planner,
    prepare_records,
    prepare_recovery,
)

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

_BOOTSTRAP_USER = "client.bootstrap-osd"
_KEYRING = "/var/lib/ceph/bootstrap-osd/ceph.keyring"
_TEMPORARY_KEYRING_HEADER = "# For one preparation; removed at its end.\n"
_SAVED_LINE_PREFIX = "# before: "  # in such comments, the old keyring survives a crash
# Each pod has its own /run, but all of them share the machine's /dev.
_LOCK = Path("/dev/.ceph-orchestrator-osd")
_LOCK_SECONDS = 600.0
_LOCK_PAUSE = 0.5
_CLIENT_SECONDS = 10.0


@dataclass(frozen=True)
class Attempt:
    """The result of preparing one device. `reason` is the error message, or "" on success."""

    path: str
    reason: str = ""


@contextlib.contextmanager
def hold_host_lock() -> Iterator[int]:
    """Hold this machine's lock for OSD preparation, and yield the lock's file descriptor.

    Without the lock, two runs could choose the same blank disk, even for different clusters. A
    child process that inherits the descriptor keeps the lock after this process exits.
    """
    with _LOCK.open("w", encoding="utf-8") as lock:
        if not polling.wait_until(lambda: _try_lock(lock.fileno()), _LOCK_SECONDS, _LOCK_PAUSE):
            raise HostError("another preparation of OSDs still runs on this host")
        yield lock.fileno()


def _try_lock(descriptor: int) -> bool:
    try:
        fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        return False
    return True


class Osds:
    """Lists and purges OSDs through a Ceph client with limited permissions.

    The client can purge an OSD only if the OSD has never been up.
    """

    def __init__(self, client: CephClient) -> None:
        self._client = client

    def osds_by_uuid(self) -> dict[str, prepare_cleanup.OsdInMap]:
        return {
            str(osd["uuid"]): prepare_cleanup.OsdInMap(
                int(osd["osd"]), _is_new(osd), _last_start_if_new(osd)
            )
            for osd in self._command("osd dump")["osds"]
        }

    def reusable(self, ids: Sequence[int]) -> tuple[list[int], int]:
        """Return a pair: the `ids` that new OSDs may use, and the current OSD map epoch.

        An id may be used if no OSD has it, or if its OSD is destroyed.
        """
        dump = self._command("osd dump")
        ids_in_use = {osd["osd"] for osd in dump["osds"] if "destroyed" not in osd["state"]}
        return [osd_id for osd_id in ids if osd_id not in ids_in_use], int(dump["epoch"])

    def purge_new(self, osd_id: int) -> None:
        self._command("osd purge-new", id=osd_id, yes_i_really_mean_it=True)

    def _command(self, prefix: str, **arguments: Any) -> Any:  # noqa: ANN401 - JSON
        try:
            return self._client.command(prefix, **arguments)
        except CephError as error:
            raise HostError(error.message) from error


def _is_new(osd: Mapping[str, Any]) -> bool:
    """Whether the OSD has never been up. Until its first start, an OSD has the state `new`."""
    return "new" in osd["state"] and not osd["up"] and not osd["up_from"]


def _last_start_if_new(osd: Mapping[str, Any]) -> int:
    """Return the epoch in which the id of a `new` OSD was last up, or else 0.

    Such an epoch exists only if the OSD has taken over the id of a destroyed OSD.
    """
    return int(osd["up_from"]) if "new" in osd["state"] and not osd["up"] else 0


@contextlib.contextmanager
def connect_for_cleanup(parameters: Mapping[str, Any]) -> Iterator[Osds]:
    """Connect as the Ceph user that cleans up after failed attempts to create OSDs.

    The user's key is written to a temporary folder, where ceph-volume does not look for keys.
    """
    managed_file.write(managed_file.conf_file(cluster.CONF, parameters["conf"]))
    with tempfile.TemporaryDirectory(prefix="ceph-orchestrator-") as folder:
        path = f"{folder}/keyring"
        text = keyring.render(OSD_CLEANER, parameters["cleaner_key"])
        managed_file.write(managed_file.ManagedFile(path, text, 0o600))
        try:
            with CephClient(OSD_CLEANER, keyring=path, timeout=_CLIENT_SECONDS) as client:
                yield Osds(client)
        except CephError as error:
            raise HostError(error.message) from error


def prepare_all(
    entries: Sequence[Mapping[str, Any]], parameters: Mapping[str, Any], osds: Osds, lock: int
) -> list[Attempt]:
    """Prepare the devices one after another. If one fails, continue with the next."""
    planner = prepare_planner.PreparePlanner(parameters)
    with _bootstrap_keyring(parameters["bootstrap_key"]):
        return [
            Attempt(entry["path"], _check_and_prepare(entry, planner, osds, lock))
            for entry in entries
        ]


def _check_and_prepare(
    entry: Mapping[str, Any], planner: prepare_planner.PreparePlanner, osds: Osds, lock: int
) -> str:
    """Prepare one device for OSDs. Return an error message, or "" on success.

    The device may have changed since it was chosen. So it is checked at the start, and once
    more right before ceph-volume writes to it.
    """
    try:
        inspection = blank.inspect_device(entry["path"])
        # `osd_ids` are the ids of replaced OSDs, which the new OSDs should take over.
        ids, epoch = osds.reusable(entry["osd_ids"]) if entry.get("osd_ids") else ([], 0)
        plan = planner.plan({**entry, "osd_ids": ids}, inspection)
        with device_hold.verify_and_keep_open(plan.inspections):
            record = prepare_records.write(
                entry["path"],
                inspection.device,
                inspection.size,
                planner.fsid,
                plan.mode,
                epoch=epoch,
            )
            failure = _prepare(plan, record, planner.fsid, lock)
        if failure:
            return f"{failure} ({prepare_recovery.recover_attempt(record, osds)})"
        prepare_records.delete(record)
    except HostError as error:
        return str(error)
    return ""


def _prepare(
    plan: prepare_planner.Plan, record: prepare_records.PrepareRecord, fsid: str, lock: int
) -> str:
    """Run ceph-volume once for each planned OSD. Return an error message, or "" on success."""
    try:
        for number in range(plan.count):
            command = _command(plan, number, record)
            ceph_volume_run.prepare(command, plan.environment, record.output, [lock])
    except HostError as error:
        return str(error)
    missing = _describe_missing_osds(plan, record, fsid)
    return f"ceph-volume left {missing}" if missing else ""


def _command(
    plan: prepare_planner.Plan, number: int, record: prepare_records.PrepareRecord
) -> list[str]:
    """Create the logical volumes that one OSD needs, and return ceph-volume's arguments."""
    if plan.mode == "raw":
        return ceph_volume_commands.raw_prepare_arguments(plan.settings)
    osd_uuid = str(uuid.uuid4())
    # A share is the part of a device that one volume of the OSD gets, such as its data or its DB.
    volumes = {
        share.kind: osd_volumes.ensure_volume(share, osd_uuid, record.output)
        for share in plan.shares
    }
    return ceph_volume_commands.lvm_prepare_arguments(plan.settings, number, osd_uuid, volumes)


def _describe_missing_osds(
    plan: prepare_planner.Plan, record: prepare_records.PrepareRecord, fsid: str
) -> str:
    """Describe the planned OSDs that ceph-volume did not create. Return "" if all exist.

    As in Rook, an OSD that cannot be found afterwards is a failure.
    """
    if plan.mode == "raw":
        is_created = _has_finished_osd(record.device, fsid)
        return "" if is_created else "no finished OSD of this cluster on it"
    osds_on_device = prepare_planner.osds_on_device(
        prepare_planner.list_lvm_osds(), record.device, fsid
    )
    count = len([osd for osd in osds_on_device if osd.uuid in record.uuids()])
    if count == plan.count:
        return ""
    return f"{pluralize(count, 'OSD')} on it where {pluralize(plan.count, 'was', 'were')} wanted"


def _has_finished_osd(device: str, fsid: str) -> bool:
    try:
        return is_finished_cluster_osd(bluestore_label.read(device), fsid)
    except (OSError, bluestore_label.LabelError):
        return False


def is_finished_cluster_osd(label: bluestore_label.Label | None, fsid: str) -> bool:
    """Return whether a BlueStore label belongs to a fully created OSD of the given cluster."""
    if label is None or fsid == "":
        return False
    return label.fsid == fsid and label.osd_id >= 0 and label.finished


def is_unfinished(inspection: blank.Inspection) -> bool:
    """Return whether the device holds an OSD that we began to create but did not finish."""
    label = inspection.label
    if label is None or label.finished:
        return False
    return any(label.osd_uuid in record.uuids() for record in prepare_records.all_records())


@contextlib.contextmanager
def _bootstrap_keyring(key: str) -> Iterator[None]:
    """Temporarily write `key` to the bootstrap-osd keyring, where ceph-volume reads it."""
    _restore_keyring()
    before = managed_file.read(_KEYRING).splitlines()
    text = (
        _TEMPORARY_KEYRING_HEADER
        + "".join(f"{_SAVED_LINE_PREFIX}{line}\n" for line in before)
        + keyring.render(_BOOTSTRAP_USER, key)
    )
    managed_file.write(managed_file.ManagedFile(_KEYRING, text, 0o600))
    try:
        yield
    finally:
        _restore_keyring()


def _restore_keyring() -> None:
    """Remove our temporary bootstrap-osd keyring, and restore the original keyring."""
    text = managed_file.read(_KEYRING)
    if not text.startswith(_TEMPORARY_KEYRING_HEADER):
        return
    lines = text.splitlines(keepends=True)
    before = "".join(
        line.removeprefix(_SAVED_LINE_PREFIX)
        for line in lines
        if line.startswith(_SAVED_LINE_PREFIX)
    )
    if before:
        managed_file.write(managed_file.ManagedFile(_KEYRING, before, 0o600, "ceph"))
    else:
        Path(_KEYRING).unlink()


def remove_leftover_secrets() -> None:
    """Remove secrets that an interrupted run may have left."""
    ceph_volume_run.move_temporary_logs()
    _restore_keyring()
