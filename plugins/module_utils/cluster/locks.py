"""Stores the cluster lock in a file on each host and, once mons exist, in the config-key store.

A "claim" is a run's attempt to take the lock, stored as a `LockAttempt`. It expires by itself.
`claim.held` says that the attempt has succeeded.
"""

from __future__ import annotations

import contextlib
import fcntl
import os
from typing import TYPE_CHECKING, Any

from ..common import managed_file, records
from . import lock_attempts

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping
    from pathlib import Path

    from ..ceph.ceph_client import CephClient
    from .lock_attempts import LockAttempt

FILE = records.FOLDER / "lock"
PREFIX = "ceph-orchestrator/lock/"
_FILE_MODE = 0o600


class HostStore:
    """Stores one claim in a file on this host.

    Read and write the file only inside a `with store.exclusively():` block.
    """

    def __init__(self, path: Path = FILE) -> None:
        self._path = path

    @contextlib.contextmanager
    def exclusively(self) -> Iterator[None]:
        """Exclude other processes on this host, with `flock` on the file's folder."""
        self._path.parent.mkdir(parents=True, exist_ok=True)
        descriptor = os.open(self._path.parent, os.O_RDONLY | os.O_DIRECTORY)
        try:
            fcntl.flock(descriptor, fcntl.LOCK_EX)
            yield
        finally:
            os.close(descriptor)

    def read_claim(self) -> LockAttempt | None:
        """Read the claim in the file. Return None if there is none."""
        return lock_attempts.parse_attempt(managed_file.read(str(self._path)))

    def put(self, claim: LockAttempt) -> None:
        managed_file.write(managed_file.ManagedFile(str(self._path), claim.text(), _FILE_MODE))

    def remove(self) -> None:
        """Remove the file, and its folder if nothing else is in it."""
        self._path.unlink(missing_ok=True)
        with contextlib.suppress(OSError):
            self._path.parent.rmdir()


class CephStore:
    """Stores claims in Ceph's config-key store, with one key per owner.

    Reads are consistent: every mon returns the latest data.
    """

    def __init__(self, client: CephClient) -> None:
        self._client = client

    def claims(self) -> Mapping[str, LockAttempt]:
        return parse_claims(self._client.command("config-key dump", key=PREFIX))

    def put(self, claim: LockAttempt) -> None:
        self._client.command("config-key set", key=PREFIX + claim.id, val=claim.text())

    def remove(self, claim_id: str) -> None:
        self._client.command("config-key rm", key=PREFIX + claim_id)


def parse_claims(config_key_dump: Any) -> dict[str, LockAttempt]:  # noqa: ANN401 - JSON
    """Parse the claims in the output of `ceph config-key dump`. Return them by id."""
    texts = config_key_dump if isinstance(config_key_dump, dict) else {}
    parsed = [lock_attempts.parse_attempt(str(text)) for text in texts.values()]
    return {claim.id: claim for claim in parsed if claim}


def describe_host_lock(now: float) -> dict[str, object] | None:
    """Describe the lock on this host. Return None if nobody holds it."""
    claim = HostStore(FILE).read_claim()
    if claim and lock_attempts.seconds_left(claim, now):
        return lock_attempts.describe_claim(claim, now)
    return None


def describe_cluster_locks(config_key_dump: Any, now: float) -> list[dict[str, object]]:  # noqa: ANN401 - JSON
    """List the current holders of the cluster lock, from the output of `ceph config-key dump`.

    There is at most one, unless the hosts' clocks are wrong.
    """
    active_claims = [
        claim
        for claim in parse_claims(config_key_dump).values()
        if claim.held and lock_attempts.seconds_left(claim, now)
    ]
    return [lock_attempts.describe_claim(claim, now) for claim in active_claims]
