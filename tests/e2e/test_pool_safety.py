"""A pool with data goes down to one copy only after a yes at a real terminal.

`site` is the shared lab of three hosts with two disks each, and `initial_run` is the run that has
created its cluster.
"""

import os
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.e2e.site import EXIT_BLOCKED, VENV_BIN, CommandResult, Site, assert_succeeded
from tests.waiting import eventually

pytestmark = pytest.mark.usefixtures("initial_run")

POOL = """\
---
apiVersion: ceph.rook.io/v1
kind: CephBlockPool
metadata: {name: scratch, namespace: rook-ceph}
spec:
  replicated: {size: SIZE}
  parameters: {pg_num: "1", pg_autoscale_mode: "off", csum_type: crc32c, crush_rule: scratch}
"""


def with_copies(site: Site, size: int) -> Path:
    """Write a manifest whose pool `scratch` has this many copies, and return its path."""
    path = site.folder / "scratch.yaml"
    path.write_text(site.manifest.read_text() + POOL.replace("SIZE", str(size)))
    return path


@pytest.fixture
def _filled(site: Site) -> Iterator[None]:
    """Create the pool with three copies, and wait until `ceph df` counts its one object."""
    try:
        assert_succeeded(site.orchestrator("run", manifest=with_copies(site, 3)))
        site.ssh("ceph-1", "echo precious | rados --pool scratch put note -")
        eventually(
            lambda: any(
                pool["name"] == "scratch" and pool["stats"]["objects"]
                for pool in site.ceph("df")["pools"]
            ),
            pause=2,
        )
        yield
    finally:
        site.ssh("ceph-1", "ceph osd pool rm scratch scratch --yes-i-really-really-mean-it")
        site.ssh("ceph-1", "ceph osd crush rule rm scratch")


def run_at_a_terminal(site: Site, manifest: Path, typed: bytes) -> CommandResult:
    """Run the orchestrator with a pseudo-terminal as stdin, at which `typed` is entered."""
    keyboard, terminal = os.openpty()
    command = [VENV_BIN / "orchestrator", "run", "-f", manifest, "-i", site.inventory]
    try:
        os.write(keyboard, typed)
        done = subprocess.run(
            command,
            stdin=terminal,
            capture_output=True,
            text=True,
            env=site.environment(),
            timeout=300,
            check=False,
        )
    finally:
        os.close(keyboard)
        os.close(terminal)
    return CommandResult(done.returncode, done.stdout, done.stderr)


@pytest.mark.usefixtures("_filled")
def test_one_copy_needs_a_yes_and_shows_in_the_status(site: Site) -> None:
    for typed, code, size in ((b"\n", EXIT_BLOCKED, 3), (b"yes\n", 0, 1)):
        done = run_at_a_terminal(site, with_copies(site, 1), typed)
        assert done.code == code, done.text
        assert "any failed disk loses data for good (now it takes 3)\nType yes" in done.err
        assert site.ceph("osd", "pool", "get", "scratch", "size")["size"] == size
    assert "scratch: any failed disk loses data" in site.cli("status", "-o", "json").out
    assert site.ssh("ceph-1", "rados --pool scratch get note -") == "precious\n"
