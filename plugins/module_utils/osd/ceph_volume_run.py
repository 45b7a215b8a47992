"""Runs ceph-volume and saves its output in a file.

Unlike a pipe, a file still receives the output if our process is interrupted.

ceph-volume also writes a log, which contains the secret keys of OSDs. So this log first goes to a
private folder. We then copy it to Ceph's log folder, with the keys hidden.
"""

from __future__ import annotations

import contextlib
import os
import re
import shutil
import subprocess
import tempfile
import time
from collections import Counter
from pathlib import Path
from typing import TYPE_CHECKING

from ..common import managed_file, program
from ..common.managed_file import HostError
from ..shared import redact

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

_LOG = Path("/var/log/ceph/ceph-volume.log")
_PRIVATE = Path("/run/ceph-orchestrator")
_SOCKETS = Path("/run/ceph")
_STACK_FRAME = re.compile(r" ?stderr: {1,4}\d{1,3}: ")
_LOG_FOLDER_PREFIX = "log-"
_OSD_FOLDERS = "/var/lib/ceph/osd/"
_ROLLBACK = "--> Was unable to complete a new OSD"
_SECONDS = 1800.0
_UMOUNT_SECONDS = 30.0
_KILL_SECONDS = 5.0
_PAUSE = 0.02


class CephVolumeError(HostError):
    """ceph-volume failed.

    The message has ceph-volume's own error text, without the output of the rollback that follows.
    """


def prepare(
    arguments: Sequence[str],
    environment: Mapping[str, str],
    output: Path,
    lock_descriptors: Sequence[int],
) -> None:
    """Run a ceph-volume command that writes to devices, and append its output to a file.

    The file shows how far ceph-volume got, because each action is printed before it starts.

    `lock_descriptors` lists the file descriptors of our locks. The ceph-volume process
    inherits them, so the locks are held until that process exits.
    """
    # Ceph 18's `ceph-osd --mkfs` aborts without this folder. Only packages and daemons make it.
    with contextlib.suppress(OSError):
        _SOCKETS.mkdir(mode=0o755, exist_ok=True)
    with _private_log() as folder, _unmount_tmpfs_on_exit(), output.open("ab") as stream:
        output.chmod(0o600)
        code = _run(
            ["ceph-volume", "--log-path", str(folder), *arguments],
            environment,
            stream.fileno(),
            lock_descriptors,
        )
    if code:
        before_rollback = managed_file.read(str(output)).partition(_ROLLBACK)[0]
        raise CephVolumeError(f"ceph-volume could not prepare it: {extract_error(before_rollback)}")


def extract_error(output: str) -> str:
    """Extract the last command and its error messages from ceph-volume's output.

    The frames of a stack trace are left out, because they would crowd out the cause.
    """
    lines = [line for line in output.splitlines() if line.strip() and not _STACK_FRAME.match(line)]
    starts = [index for index, line in enumerate(lines) if line.startswith("Running command: ")]
    last_command = starts[-1] if starts else 0
    return program.last_output_lines("\n".join(lines[last_command:]))


def _run(
    command: Sequence[str],
    environment: Mapping[str, str],
    stream: int,
    lock_descriptors: Sequence[int],
) -> int:
    process = subprocess.Popen(
        command,
        stdin=subprocess.DEVNULL,
        stdout=stream,
        stderr=stream,
        **program.start_options(command[0], environment),
        pass_fds=lock_descriptors,
        start_new_session=True,  # a lost connection must not interrupt it
    )
    deadline = time.monotonic() + _SECONDS
    written = 0
    while process.poll() is None:
        written = _fsync_if_changed(stream, written)
        if time.monotonic() > deadline:
            process.kill()
            with contextlib.suppress(subprocess.TimeoutExpired):
                process.wait(_KILL_SECONDS)
            raise CephVolumeError(f"ceph-volume was not finished after {_SECONDS:g} s")
        time.sleep(_PAUSE)
    return process.returncode


def _fsync_if_changed(stream: int, previous_size: int) -> int:
    """Fsync ceph-volume's output file if its size has changed. Return the current size.

    After a power cut, the file then shows which OSD ceph-volume was creating.
    """
    size = os.fstat(stream).st_size
    if size != previous_size:
        os.fsync(stream)
    return size


@contextlib.contextmanager
def _private_log() -> Iterator[Path]:
    """Yield a private folder for ceph-volume's log, and remove the folder at the end."""
    _PRIVATE.mkdir(mode=0o700, parents=True, exist_ok=True)
    _PRIVATE.chmod(0o700)
    folder = Path(tempfile.mkdtemp(prefix=_LOG_FOLDER_PREFIX, dir=_PRIVATE))
    try:
        yield folder
    finally:
        move_temporary_logs()


def move_temporary_logs() -> None:
    """Move ceph-volume's temporary logs into /var/log/ceph/ceph-volume.log, with keys hidden.

    Logs of interrupted runs are included.
    """
    for folder in _PRIVATE.glob(f"{_LOG_FOLDER_PREFIX}*"):
        for log in sorted(folder.glob("*.log")):
            _append(redact.redact(log.read_text("utf-8", "backslashreplace")))
        shutil.rmtree(folder, ignore_errors=True)


def _append(text: str) -> None:
    if not _LOG.parent.is_dir():
        return
    with _LOG.open("a", encoding="utf-8") as log:
        log.write(text)
    _LOG.chmod(0o640)
    with contextlib.suppress(HostError):
        os.chown(_LOG, *managed_file.uid_and_gid("ceph"))


@contextlib.contextmanager
def _unmount_tmpfs_on_exit() -> Iterator[None]:
    """On exit, unmount each new tmpfs that ceph-volume has mounted on an OSD's folder.

    The folder may hold files of an older OSD with the same id. The tmpfs would hide these files
    until the next reboot. Unmounting is safe: at each start, the new OSD's files are recreated
    from its BlueStore label.
    """
    before = count_tmpfs_mounts()
    try:
        yield
    finally:
        new_mounts = count_tmpfs_mounts() - before
        for folder in new_mounts.elements():  # several may be mounted on one folder
            with contextlib.suppress(HostError):
                unmount(folder, "--lazy")


def count_tmpfs_mounts() -> Counter[str]:
    """Count how many tmpfs are mounted on each OSD's folder."""
    lines = (line.split() for line in managed_file.read("/proc/mounts").splitlines())
    return Counter(
        fields[1] for fields in lines if fields[1].startswith(_OSD_FOLDERS) and fields[2] == "tmpfs"
    )


def unmount(folder: str, *options: str) -> None:
    program.run(["umount", *options, folder], _UMOUNT_SECONDS)
