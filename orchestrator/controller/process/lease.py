"""Makes sure that only the operator that holds the Kubernetes Lease does any work.

We use the election rules of the kubernetes client (`try_acquire_or_renew`). We don't
use the client's own loop, because it can't be stopped and can't release the Lease.

Another operator may take the Lease while this process is suspended. To detect this, we
check the time since our last renewal. We also confirm the Lease with the API server
before each step that changes something.
"""

import threading
import time
from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from functools import partial
from types import SimpleNamespace
from typing import Any

from kubernetes import client
from kubernetes.client.exceptions import ApiException
from kubernetes.leaderelection.electionconfig import Config
from kubernetes.leaderelection.leaderelection import LeaderElection
from kubernetes.leaderelection.leaderelectionrecord import LeaderElectionRecord
from kubernetes.leaderelection.resourcelock.leaselock import LeaseLock
from urllib3.exceptions import HTTPError

from orchestrator.controller.process.logs import log
from orchestrator.model.formats.times import parse_time
from orchestrator.stores.kubernetes.connection import LEASE, Connection

NAME = "ceph-orchestrator"
DURATION_SECONDS, DEADLINE_SECONDS, RETRY_SECONDS = 30, 20, 3
"""The defaults for the Lease's duration, renew deadline and retry period (see `LeaseTiming`).

They are twice as long as in client-go, so that a restart of the API server doesn't interrupt a run
that prepares disks.
"""

MIN_REQUEST_TIMEOUT_SECONDS = 5.0
"""The minimum timeout of a Lease request. A busy API server may need this long."""

REQUEST_ERRORS = (ApiException, HTTPError, OSError)
MALFORMED_LEASE_ERRORS = (AttributeError, KeyError, TypeError, ValueError)
"""The exceptions that the kubernetes client raises if the server's answer isn't a Lease."""


@dataclass(frozen=True, slots=True, kw_only=True)
class LeaseTiming:
    """The timing of the leader election, in seconds.

    - `duration`: another operator may take the Lease this long after the last renewal
    - `deadline`: the holder must stop working this long after the last renewal
    - `retry`: the pause between two renewals
    """

    duration: int = DURATION_SECONDS
    deadline: int = DEADLINE_SECONDS
    retry: int = RETRY_SECONDS


def seconds_since_boot() -> float:
    """Return the seconds since boot, including the time while the machine was asleep."""
    return time.clock_gettime(time.CLOCK_BOOTTIME)


def is_abandoned(connection: Connection, namespace: str, now: datetime) -> bool:
    """Return whether the Lease shows that no operator works. False if there is no Lease."""
    spec = (connection.get(LEASE, namespace, NAME) or {}).get("spec")
    if not spec:
        return False
    renewed = parse_time(spec.get("renewTime"))
    # Twice the duration, because the operator's clock may differ from the caller's.
    limit = timedelta(seconds=2 * (spec.get("leaseDurationSeconds") or DURATION_SECONDS))
    return not spec.get("holderIdentity") or (renewed is not None and now - renewed > limit)


@dataclass(slots=True)
class Lease:
    """Takes, renews and releases the Lease for this operator. Thread-safe."""

    connection: Connection
    namespace: str
    identity: str
    times: LeaseTiming = field(default_factory=LeaseTiming)
    clock: Callable[[], float] = seconds_since_boot
    _election: LeaderElection = field(init=False)
    _lock: threading.Lock = field(default_factory=threading.Lock)
    _renewed_at: float | None = None

    def __post_init__(self) -> None:
        lock = LeaseLock(NAME, self.namespace, self.identity)
        lock.api_instance = _api_with_short_timeout(
            client.CoordinationV1Api(self.connection.api), self.times
        )
        nothing: Callable[[], None] = lambda: None  # noqa: E731 - Config requires two callbacks
        self._election = LeaderElection(
            Config(
                lock,
                self.times.duration,
                self.times.deadline,
                self.times.retry,
                onstarted_leading=nothing,
                onstopped_leading=nothing,
            )
        )

    @property
    def is_held(self) -> bool:
        """Return whether this operator holds the Lease.

        This operator holds it for a limited time after each renewal. During that time, other
        operators cannot take the Lease.
        """
        renewed_at = self._renewed_at
        return renewed_at is not None and self.clock() - renewed_at < self.times.deadline

    def confirm(self) -> bool:
        """Take or renew the Lease now. Returns whether this operator holds it.

        If the renewal fails, this operator still holds the Lease until its deadline.
        """
        with self._lock:
            requested_at = self.clock()
            if self._try_acquire_or_renew():
                self._renewed_at = requested_at
            return self.is_held

    def release(self) -> None:
        """Release the Lease, so that another operator can take it before it expires."""
        with self._lock:
            if not self.is_held:
                return
            self._renewed_at = None
            lock = self._election.election_config.lock
            try:
                exists, record = lock.get(lock.name, lock.namespace)
                if exists and record.holder_identity == self.identity:
                    lock.update(lock.name, lock.namespace, self._released_record(record))
            except (*REQUEST_ERRORS, *MALFORMED_LEASE_ERRORS):
                return

    def holder(self) -> str:
        """Return the name of the operator that holds the Lease. Empty if nobody holds it."""
        lease = self.connection.get(LEASE, self.namespace, NAME) or {}
        return str((lease.get("spec") or {}).get("holderIdentity") or "")

    def _try_acquire_or_renew(self) -> bool:
        """Try once to take or renew the Lease. Any error counts as a failed attempt.

        A proxy in front of the API server may send an answer that isn't a Lease. The client doesn't
        check this and raises a TypeError or a similar error.
        """
        try:
            return bool(self._election.try_acquire_or_renew())
        except REQUEST_ERRORS:
            return False
        except MALFORMED_LEASE_ERRORS as error:
            log.warning("the Lease is not understood", why=str(error).partition("\n")[0])
            return False

    def _released_record(self, record: Any) -> LeaderElectionRecord:  # noqa: ANN401 - has no types
        """Return the LeaderElectionRecord for a released Lease, which has no holder.

        As in client-go, the other operators then wait only one second before they take the
        Lease.
        """
        no_holder = ""
        duration_seconds = "1"
        return LeaderElectionRecord(
            no_holder, duration_seconds, record.acquire_time, record.renew_time
        )


def _api_with_short_timeout(api: client.CoordinationV1Api, times: LeaseTiming) -> SimpleNamespace:
    """Return the kubernetes client's methods for Leases, with a short request timeout.

    The timeout leaves time for two renewal attempts before `times.deadline` expires.
    """
    seconds = max(MIN_REQUEST_TIMEOUT_SECONDS, times.deadline / 2)
    methods = ("read_namespaced_lease", "create_namespaced_lease", "replace_namespaced_lease")
    return SimpleNamespace(
        **{name: partial(getattr(api, name), _request_timeout=seconds) for name in methods}
    )
