"""Reconciles the child resources of one CephCluster, such as its pools, in a separate thread."""

import threading
import time
from collections.abc import Callable
from dataclasses import dataclass, field

import structlog

from orchestrator.controller.managed_cluster import ManagedCluster
from orchestrator.controller.process.logs import log
from orchestrator.controller.resources import affected_claims
from orchestrator.controller.tokens import CanceledError
from orchestrator.stores import StoreError

FIRST_PAUSE, LONGEST_PAUSE = 2.0, 60.0
"""The shortest and the longest backoff after a failed pass, in seconds."""

ObjectPass = Callable[[ManagedCluster, affected_claims.Claims], float | None]
"""A function that reconciles the child resources once.

It returns the seconds until the next reconcile pass, or None after a failure.
"""


@dataclass(slots=True, kw_only=True)
class ResourceThread:
    """A thread that reconciles the child resources of one CephCluster, such as its pools.

    The thread ends when the CephCluster is gone or the operator stops. Failed passes are retried
    with exponential backoff. If a resource changes, the next pass starts immediately, and may skip
    unaffected ObjectBucketClaims (OBCs). A periodic pass always reconciles all OBCs.
    """

    managed: ManagedCluster
    run_pass: ObjectPass
    _woken: threading.Event = field(default_factory=threading.Event)
    _lock: threading.Lock = field(default_factory=threading.Lock)
    _claims: affected_claims.Claims = None  # the OBCs for the next pass; None means all
    _failures: int = 0
    _thread: threading.Thread | None = None

    def start(self) -> None:
        name = f"objects of {self.managed.key}"
        self._thread = threading.Thread(target=self._loop, name=name, daemon=True)
        self._thread.start()

    def wake(self, claims: affected_claims.Claims = None) -> None:
        """Start a reconcile pass now, or right after the running pass ends.

        `claims` names the OBCs that the pass must reconcile. None means all of them.
        """
        with self._lock:
            self._failures = 0
            self._claims = affected_claims.merged(self._claims, claims)
            self._woken.set()

    @property
    def has_failed(self) -> bool:
        """Whether the last pass has failed, and nothing has changed since."""
        return self._failures > 0

    def join(self, seconds: float) -> bool:
        """Wait for the running reconcile pass to end. Returns False if the timeout expires.

        Call `managed.stop` first, so that no new pass starts.
        """
        self._woken.set()
        if self._thread:
            self._thread.join(seconds)
        return self._thread is None or not self._thread.is_alive()

    def _loop(self) -> None:
        with structlog.contextvars.bound_contextvars(cluster=str(self.managed.key)):
            next_full_pass = 0.0  # the time of the next pass over all OBCs; the first is due now
            while not self.managed.stopped.is_set():
                with self._lock:
                    may_skip_claims = self._woken.is_set() and time.monotonic() < next_full_pass
                    claims = self._claims if may_skip_claims else None
                    self._claims = frozenset()
                    self._woken.clear()
                delay = self.run_once(claims)
                next_pass = time.monotonic() + delay
                was_full_pass = claims is None
                next_full_pass = next_pass if was_full_pass else min(next_full_pass, next_pass)
                self._woken.wait(next_full_pass - time.monotonic())

    def run_once(self, claims: affected_claims.Claims = None) -> float:
        """Run one reconcile pass. Returns the seconds until the next pass."""
        delay = None
        try:
            delay = self.run_pass(self.managed, claims)
        except CanceledError as error:
            log.info("the pass over objects was cancelled", why=str(error))
        except (StoreError, OSError) as error:
            log.warning("the pass over objects failed", why=str(error))
        except Exception:  # noqa: BLE001 - logged, whatever it is
            log.exception("the pass over objects broke")
        if delay is not None:
            self._failures = 0
            return delay
        self._failures += 1
        return float(min(LONGEST_PAUSE, FIRST_PAUSE * 2 ** min(self._failures - 1, 10)))
