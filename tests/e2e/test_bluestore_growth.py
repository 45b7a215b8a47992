"""Tests the program that expands an OSD, with each release's real tools and no cluster.

The OSD uses a loop device on a file in memory, so Ceph treats the device as an SSD.
Since Ceph 17, such an OSD saves its map of free space only when it stops.
"""

import json
import os
import re
import subprocess
import tempfile
import uuid
from collections.abc import Iterator
from contextlib import ExitStack
from dataclasses import dataclass

import pytest

from lab import images, podman, proc
from lab.settings import SUITES
from tests.e2e.site import ROOT

pytestmark = pytest.mark.long

MIB = 1 << 20
# The size of the device before and after it grows.
OLD, NEW = 384 * MIB, 1280 * MIB  # Ceph 19 and later keep a copy of the label at 1 GiB
# With this option, the OSD keeps its map of free space in RocksDB.
IN_DATABASE = "--bluestore_allocation_from_file=false"
FOLDER = "/var/lib/ceph/osd/ceph-0"
OSD = "ceph-osd -i 0 --no-mon-config --conf /dev/null --log-file /log"
TOOL = f"ceph-bluestore-tool --path {FOLDER} --command"
NO_LOGIN = " ".join(f"--auth-{role}-required none" for role in ("client", "cluster", "service"))


@dataclass(frozen=True)
class Store:
    """An OSD's BlueStore on `device`, a loop device over `file`. Its tools run in `container`."""

    container: str
    file: str
    device: str

    def attempt(self, script: str) -> subprocess.CompletedProcess[str]:
        """Run a script in the container. It may fail."""
        return podman.attempt("exec", self.container, "sh", "-ec", script)

    def shell(self, script: str) -> str:
        """Run a script that must succeed, and return its output."""
        done = self.attempt(script)
        assert done.returncode == 0, done.stdout[-2000:] + done.stderr[:4000]
        return done.stdout

    def create(self, options: str = "") -> None:
        self.resize(OLD)
        self.shell(
            f"""mkdir -p {FOLDER}; ln -s {self.device} {FOLDER}/block
            {OSD} --mkfs --fsid {uuid.uuid4()} {options}"""
        )

    def resize(self, size: int) -> None:
        os.truncate(self.file, size)
        proc.run(["losetup", "--set-capacity", self.device])

    def crash(self) -> None:
        """Start the OSD, and kill it when it has opened its store. It never finds a mon."""
        self.shell(
            f""": > /log; {OSD} -f --mon-host 127.0.0.1 {NO_LOGIN} > /dev/null 2>&1 &
            timeout 120 sh -c 'until grep -q load_pgs /log; do sleep 0.1; done'
            kill -9 $!; wait"""
        )

    def fill(self, size: int) -> None:
        """Use up this many bytes of the device with a file in BlueFS."""
        self.shell(
            f"""truncate --size {size} /data
            {TOOL} bluefs-import --input-file /data --dest-file db/data"""
        )

    def grow(self) -> str:
        """Run ceph_osd_grow.py, and return the error that it wrote into its result file."""
        self.attempt("python3 /program/ceph_osd_grow.py 0")
        return str(json.loads(self.shell("cat /run/ceph-orchestrator/osd.0.sizes"))["error"])

    def check_free_room(self, options: str = "") -> None:
        """Check that fsck passes, and that the added space counts as free."""
        listed = self.shell(f"{TOOL} fsck {options}; {TOOL} free-dump --allocator block {options}")
        free = sum(int(length, 16) for length in re.findall(r'"length": "(\w+)"', listed))
        assert NEW - OLD < free < NEW


@pytest.fixture(params=SUITES, ids=lambda major: f"release{major}")
def loop_device(request: pytest.FixtureRequest) -> Iterator[Store]:
    """Yield a loop device without an OSD yet, and a container with the tools of one release."""
    image = images.ensure(SUITES[request.param])
    with ExitStack() as stack:
        file = stack.enter_context(tempfile.NamedTemporaryFile(dir="/dev/shm")).name
        os.truncate(file, OLD)
        device = proc.run(["losetup", "--find", "--show", file]).strip()
        stack.callback(proc.run, ["losetup", "--detach", device])
        container = podman.run(
            *("run", "--detach", "--network", "none", "--privileged", "--systemd=false"),
            *("--volume", f"{ROOT}/roles/osd/files:/program:ro", *podman.limits()),
            *("--pull", "never", image, "sleep", "3600"),
        ).strip()
        stack.callback(podman.run, "rm", "--force", "--time", "0", container)
        yield Store(container, file, device)


@pytest.mark.parametrize("crashed", [False, True], ids=["stopped", "crashed"])
def test_an_osd_gets_the_new_room_once(loop_device: Store, *, crashed: bool) -> None:
    """The second call has nothing to expand, so it succeeds without ceph-bluestore-tool."""
    loop_device.create()
    if crashed:
        loop_device.crash()
    loop_device.resize(NEW)
    assert loop_device.grow() == ""
    loop_device.check_free_room()
    loop_device.crash()  # it still starts
    loop_device.shell("rm /usr/bin/ceph-bluestore-tool")
    assert loop_device.grow() == ""


@pytest.mark.parametrize(
    "loop_device", [20, 18], indirect=True, ids=lambda major: f"release{major}"
)
def test_a_map_of_free_room_stays_in_the_database(loop_device: Store) -> None:
    loop_device.create(IN_DATABASE)
    loop_device.resize(NEW)
    assert loop_device.grow() == ""
    loop_device.check_free_room(IN_DATABASE)


@pytest.mark.parametrize(
    "loop_device", [20, 18], indirect=True, ids=lambda major: f"release{major}"
)
def test_an_osd_that_took_the_room_after_a_crash_is_not_touched(loop_device: Store) -> None:
    loop_device.create()
    loop_device.crash()
    loop_device.resize(NEW)
    loop_device.fill(OLD + 32 * MIB)
    before = loop_device.shell(f"cksum {loop_device.device}")
    assert "it has data in the new room already" in loop_device.grow()
    assert loop_device.shell(f"cksum {loop_device.device}") == before
