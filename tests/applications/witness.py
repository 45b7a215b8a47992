"""A client that continuously writes and verifies data while a test disturbs the cluster.

The client has its own Ceph user and runs detached. So it survives key rotations and a
restart of sshd.
"""

import json
import uuid
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from shlex import quote

from tests.applications.use import Shell
from tests.waiting import eventually

POOL = "witness"
CLIENT = Path(__file__).with_name("witness_client.py")
TIMEOUT_SECONDS = 300


@dataclass
class Witness:
    """A client that writes and verifies data during a test.

    These are set when the client has ended: `acknowledged` counts its writes, `lost` has the
    numbers of missing or damaged objects, and `longest_pause` is its slowest turn in seconds.
    """

    shell: Shell
    folder: str
    acknowledged: int = 0
    lost: list[int] = field(default_factory=list)
    longest_pause: float = 0.0

    def wait_for_a_write(self) -> None:
        before = self.wait_for_file("acknowledged")
        eventually(lambda: self.wait_for_file("acknowledged") != before, TIMEOUT_SECONDS, pause=1)

    def wait_for_file(self, name: str) -> str:
        """Wait for a file in the client's folder, and return its text. Fail if it has crashed."""
        script = f"cd {self.folder}; ! grep -A30 Traceback log && (cat {name} 2>/dev/null || true)"
        return eventually(lambda: self.shell(script), TIMEOUT_SECONDS, pause=1)


def create_pool(shell: Shell) -> None:
    """Create the pool `witness`, with the cluster's default number of copies."""
    shell(
        f"""set -e; ceph osd pool create {POOL} 8 --autoscale-mode off
        ceph osd pool application enable {POOL} witness"""
    )


def remove_pool_and_user(shell: Shell) -> None:
    shell(
        f"""set -e; ceph auth rm client.witness
        ceph osd pool rm {POOL} {POOL} --yes-i-really-really-mean-it"""
    )


@contextmanager
def verified_writes(shell: Shell, pool: str = POOL) -> Iterator[Witness]:
    """Write during the block. Fail afterwards if an acknowledged write is lost.

    The pool must exist, and the machine of `shell` must stay up.
    """
    name = f"witness-{uuid.uuid4().hex[:8]}"
    witness = Witness(shell, f"/tmp/{name}")  # noqa: S108 - on a throw-away host
    shell(
        f"""set -e; mkdir -m 700 {witness.folder}; cd {witness.folder}
        ceph auth get-or-create client.witness mon 'allow r' osd 'allow rw' -o keyring
        setsid $(sed --quiet '1s/^#! *//p' /usr/bin/ceph) -c {quote(CLIENT.read_text())} \
          {pool} {name} </dev/null >log 2>&1 &"""
    )
    try:
        witness.wait_for_a_write()
        yield witness
        witness.wait_for_a_write()
    finally:
        shell(f"touch {witness.folder}/stop")
    vars(witness).update(json.loads(witness.wait_for_file("result")))
    assert witness.lost == []
