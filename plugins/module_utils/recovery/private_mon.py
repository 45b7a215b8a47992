"""Runs a temporary mon on localhost, hidden from the cluster, to read or fill its store."""

from __future__ import annotations

import socket
import subprocess
from contextlib import contextmanager, suppress
from typing import TYPE_CHECKING

from ..ceph import admin_socket
from ..ceph.ceph_client import CephClient, CephError
from ..common import program
from ..common.managed_file import HostError
from ..shared import polling
from . import stores

if TYPE_CHECKING:
    from collections.abc import Iterator
    from pathlib import Path

_TIMEOUT_SECONDS = 300.0
_POLL_SECONDS = 0.2
_OPTIONS = (
    "--foreground",
    "--mon-cluster-log-to-file=false",
    "--paxos-propose-interval=0.05",
    "--mon-osd-down-out-interval=0",  # no OSD can report to this mon
    "--mon-osd-report-timeout=86400",
)


def free_address() -> str:
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return f"[v2:127.0.0.1:{probe.getsockname()[1]}]"


@contextmanager
def run_temporary_mon(folder: Path, name: str, addrs: str) -> Iterator[CephClient]:
    """Run a mon on the store in `folder`, and yield a client for it.

    The store's monmap must contain only `addrs`. The mon is killed when this process exits.
    """
    log, asok = folder.with_suffix(".log"), folder.with_suffix(".asok")
    mon_options = (f"--id={name}", f"--mon-data={folder}", f"--admin-socket={asok}")
    command = ["setpriv", "--pdeathsig=KILL", "ceph-mon", *stores.OFFLINE, *_OPTIONS, *mon_options]
    with log.open("wb") as output:
        mon = subprocess.Popen(
            command,
            stdin=subprocess.DEVNULL,
            stdout=output,
            stderr=output,
            **program.start_options("ceph-mon"),
        )
    try:
        in_time = polling.wait_until(
            lambda: is_leader(asok) or mon.poll() is not None, _TIMEOUT_SECONDS, _POLL_SECONDS
        )
        if not in_time or mon.poll() is not None:
            last_lines = program.last_output_lines(log.read_text(errors="replace"))
            raise HostError(f"no mon starts with the store in {folder}: {last_lines}")
        with CephClient(
            "mon.", "/dev/null", str(folder / "keyring"), _TIMEOUT_SECONDS, addrs
        ) as client:
            yield client
    finally:
        mon.kill()  # a mon answers a command only after it has written the change
        mon.wait()


def is_leader(asok: Path) -> bool:
    with suppress(CephError):
        status = admin_socket.send_command(str(asok), {"prefix": "mon_status"})
        return bool(status["state"] == "leader")
    return False
