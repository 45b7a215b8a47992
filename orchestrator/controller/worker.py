"""Takes clusters from the queue and reconciles each cluster in its own thread.

This is the only place that catches unexpected exceptions. They are logged with their traceback and
count as a failed pass, so that a bug in one pass doesn't affect other clusters.
"""

import threading
import time
from collections.abc import Callable
from dataclasses import dataclass, field

import structlog

from orchestrator.controller.managed_cluster import ManagedCluster
from orchestrator.controller.next_pass import RESYNC_SECONDS, Ending, PassResult
from orchestrator.controller.process.logs import log
from orchestrator.controller.process.metrics import Metrics
from orchestrator.controller.queue import Backoff, WorkQueue
from orchestrator.controller.tokens import CanceledError, Token
from orchestrator.model.names import ClusterKey
from orchestrator.stores import StoreError

STOP_SECONDS = 20.0
"""How long the operator waits for cancelled reconcile passes when it shuts down.

This must be less than 30 seconds. Kubernetes kills the pod 30 seconds after SIGTERM.
"""

BUSY_SECONDS = 2.0
"""The delay before the next attempt if an earlier pass of the same cluster is still running."""

Pass = Callable[[ManagedCluster, Token], PassResult]


@dataclass(slots=True)
class PassLocks:
    """Allows only one reconcile pass at a time for each cluster.

    This is true even while an old Manager is still stopping and a new Manager has started.
    """

    _running: set[ClusterKey] = field(default_factory=set)
    _lock: threading.Lock = field(default_factory=threading.Lock)

    def try_acquire(self, key: ClusterKey) -> bool:
        """Try to reserve a cluster for a reconcile pass. Returns False if a pass is running."""
        with self._lock:
            free = key not in self._running
            self._running.add(key)
            return free

    def release(self, key: ClusterKey) -> None:
        with self._lock:
            self._running.discard(key)


@dataclass(slots=True, kw_only=True)
class Worker:
    """Runs reconcile passes until the queue is closed."""

    queue: WorkQueue
    managed_cluster_of: Callable[[ClusterKey], ManagedCluster | None]
    run_pass: Pass
    metrics: Metrics
    pass_locks: PassLocks = field(default_factory=PassLocks)
    backoff: Backoff = field(default_factory=Backoff)
    _dispatcher: threading.Thread | None = None
    _passes: set[threading.Thread] = field(default_factory=set)

    def start(self) -> None:
        self._dispatcher = threading.Thread(target=self._dispatch, name="dispatcher", daemon=True)
        self._dispatcher.start()

    @property
    def alive(self) -> bool:
        return self._dispatcher is not None and self._dispatcher.is_alive()

    def stop(self, seconds: float = STOP_SECONDS) -> bool:
        """Start no new reconcile passes, and wait for the running passes to end.

        Returns whether all passes ended before the timeout.
        """
        self.queue.close()
        end = time.monotonic() + seconds
        threads = [thread for thread in (self._dispatcher, *tuple(self._passes)) if thread]
        for thread in threads:
            thread.join(max(0.0, end - time.monotonic()))
        return not any(thread.is_alive() for thread in threads)

    def _dispatch(self) -> None:
        while (key := self.queue.get()) is not None:
            thread = threading.Thread(
                target=self._run_and_requeue, args=(key,), name=str(key), daemon=True
            )
            self._passes.add(thread)
            thread.start()

    def _run_and_requeue(self, key: ClusterKey) -> None:
        pass_result = PassResult(ending=Ending.ERROR, backoff=True)
        try:
            with structlog.contextvars.bound_contextvars(cluster=str(key)):
                pass_result = self._run_pass_with_metrics(key)
        finally:
            self._passes.discard(threading.current_thread())
            self.queue.done(
                key, self._next_pass_delay(key, pass_result), is_backoff=pass_result.backoff
            )

    def _next_pass_delay(self, key: ClusterKey, pass_result: PassResult) -> float | None:
        """Return the seconds until the next pass, or None if it waits for a trigger."""
        if pass_result.backoff:
            return self.backoff.next_delay(key)
        if pass_result.ending is not Ending.CANCELED:
            self.backoff.reset(key)
        return pass_result.requeue_after

    def _run_pass_with_metrics(self, key: ClusterKey) -> PassResult:
        # Create the time series before the pass, so that an alert also fires if the first pass
        # never ends. Calling `labels` is enough to create one.
        if self.managed_cluster_of(key):
            self.metrics.pass_interval.labels(key.namespace, key.name).set(RESYNC_SECONDS)
            self.metrics.last_good_pass.labels(key.namespace, key.name)
        began = time.monotonic()
        with self.metrics.at_work.track_inprogress():
            pass_result = self._run_pass(key)
        seconds = time.monotonic() - began
        self.metrics.passes.labels(key.namespace, key.name, pass_result.ending.value).inc()
        self.metrics.pass_seconds.labels(key.namespace, key.name).observe(seconds)
        if pass_result.ending is not Ending.GONE and self.managed_cluster_of(key):
            is_converged = pass_result.ending is Ending.CONVERGED
            self.metrics.ready.labels(key.namespace, key.name).set(is_converged)
            if is_converged or (pass_result.result and pass_result.result.only_waits_on_terms):
                self.metrics.last_good_pass.labels(key.namespace, key.name).set_to_current_time()
        log.info(
            "pass ended",
            result=pass_result.ending.value,
            seconds=round(seconds, 3),
            why=pass_result.text,
        )
        return pass_result

    def _run_pass(self, key: ClusterKey) -> PassResult:
        managed = self.managed_cluster_of(key)
        if managed is None:
            return PassResult(ending=Ending.GONE)
        if not self.pass_locks.try_acquire(key):
            return PassResult(
                ending=Ending.BLOCKED, requeue_after=BUSY_SECONDS, text="a pass still ends"
            )
        try:
            return self.run_pass(managed, managed.cancellation.begin())
        except CanceledError as error:
            return PassResult(ending=Ending.CANCELED, text=str(error))
        except (StoreError, OSError) as error:
            return PassResult(ending=Ending.ERROR, backoff=True, text=str(error))
        except Exception as error:  # noqa: BLE001 - logged, whatever it is
            log.exception("the pass broke")
            return PassResult(ending=Ending.ERROR, backoff=True, text=type(error).__name__)
        finally:
            self.pass_locks.release(key)
