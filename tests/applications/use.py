"""Uses the resources of `resources.yaml` as applications do, on hosts and in Kubernetes."""

import json
import subprocess
import sys
from collections.abc import Callable, Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from shlex import quote
from typing import Any

from tests.waiting import eventually

PYTHON = "$(sed --quiet '1s/^#! *//p' /usr/bin/ceph)"  # this one has Ceph's libraries
HERE = Path(__file__).parent
RESOURCES_FILE = HERE / "resources.yaml"
# `files_client.py write` creates this file after its first write, and stops when it is deleted.
WRITING_MARKER = "/tmp/writing"  # noqa: S108 - on a throw-away host

Shell = Callable[[str], str]
"""Runs a script on a machine that has Ceph's programs and the admin's key."""


def write_and_read_an_image(shell: Shell, rbd: str) -> None:
    """Write an RBD image and read it back. `rbd` is the command with the user's name and key."""
    sums = shell(
        f"""set -e; seq 200000 | sha256sum
        seq 200000 | {rbd} import --no-progress - images/blue/disk
        {rbd} export --no-progress images/blue/disk - | sha256sum"""
    )
    written, read = sums.splitlines()
    assert read == written
    for forbidden_pool in ("images", "files-data"):
        assert "not permitted" in shell(f"{rbd} ls {forbidden_pool} 2>&1; true")


def active_mds(shell: Shell) -> dict[str, Any]:
    """Return the active MDS of the filesystem, or an empty dict if no MDS is active."""
    daemons = json.loads(shell("ceph fs get files --format json"))["mdsmap"]["info"].values()
    return next((mds for mds in daemons if mds["state"] == "up:active"), {})


def run_files_client(shell: Shell, *arguments: str) -> str:
    """Run `files_client.py` with these arguments, and return its output."""
    return shell(
        f"{PYTHON} -c {quote((HERE / 'files_client.py').read_text())} {' '.join(arguments)}"
    )


def write_files_while_the_mds_dies(shell: Shell, kill: Callable[[str], object]) -> str:
    """Kill the active MDS while a client writes. Return the number of acknowledged files."""
    with ThreadPoolExecutor() as pool:
        writer = pool.submit(run_files_client, shell, "write", WRITING_MARKER)
        try:
            eventually(lambda: writer.done() or shell(f"ls {WRITING_MARKER} || true"), pause=1)
            assert not writer.done(), writer.result()
            killed_mds = active_mds(shell)
            kill(killed_mds["name"])
            eventually(
                lambda: active_mds(shell).get("gid") not in {None, killed_mds["gid"]}, pause=2
            )
        finally:
            shell(f"rm -f {WRITING_MARKER}")
    assert int(writer.result()) > 1
    return writer.result()


@dataclass(frozen=True)
class S3Client:
    """Runs `s3_client.py` for the bucket `photos`. `within` is a prefix for its command line."""

    url: str
    keys: Mapping[str, str]
    within: Sequence[str] = ()

    @contextmanager
    def writing(self) -> Iterator[None]:
        """Write objects during the block, and check all of them afterwards."""
        pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE}
        with subprocess.Popen(self._command("write"), text=True, env=self.keys, **pipes) as writer:
            assert writer.stdout.readline() == "writing\n"
            yield
            written, _ = writer.communicate("stop\n")
        assert writer.returncode == 0
        assert int(written) > 1

    def read_again(self) -> None:
        subprocess.run(self._command("read"), env=self.keys, check=True)

    def delete_bucket(self) -> None:
        subprocess.run(self._command("empty"), env=self.keys, check=True)

    def _command(self, verb: str) -> list[str]:
        return [*self.within, sys.executable, str(HERE / "s3_client.py"), self.url, "photos", verb]


def leftovers_in_ceph(shell: Shell) -> list[str]:
    """Return the leftovers of the resources: pools, CRUSH rules, filesystems, users, options."""
    listing = shell(
        """set -e; ceph osd pool ls; ceph osd crush rule ls; ceph fs ls --format json
        ceph auth ls | grep '^[a-z]'; ceph config get mgr mgr/prometheus/rbd_stats_pools"""
    )
    names = ("images", "files", "objects", ".rgw.root", "client.app")
    return [line for line in listing.splitlines() if any(name in line for name in names)]
