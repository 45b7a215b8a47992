"""Leader election: acquires the Lease, runs a Manager while it is held, and releases it."""

import threading
from collections.abc import Callable
from dataclasses import dataclass, field

from orchestrator.controller.manager import Manager
from orchestrator.controller.process.lease import Lease
from orchestrator.controller.process.logs import log
from orchestrator.controller.process.metrics import Metrics
from orchestrator.controller.process.signals import Signals

POLL_SECONDS = 0.5


@dataclass(slots=True, kw_only=True)
class Leadership:
    """The main loop of the operator process.

    The `Manager` does the reconciling. `make_manager` builds a new one each time the Lease is
    acquired, and after SIGHUP.
    """

    lease: Lease
    make_manager: Callable[[], Manager]
    signals: Signals
    metrics: Metrics
    manager: Manager | None = None
    _ended: threading.Event = field(default_factory=threading.Event)
    _renewing: threading.Thread | None = None

    def serve(self) -> None:
        """Run until SIGTERM.

        Another thread renews the Lease, so that the Lease isn't lost during a slow step.
        """
        renewing = threading.Thread(target=self._renew, name="lease", daemon=True)
        renewing.start()
        self._renewing = renewing
        try:
            while not self.signals.ending:
                if self.lease.is_held:
                    self._run_manager()
                else:
                    self.signals.wait(POLL_SECONDS)
                    # Discard a SIGHUP that arrives now, because there is no manager to rebuild.
                    self.signals.was_reload_requested()
        finally:
            self._ended.set()
            renewing.join(self.lease.times.retry + 1)
            self.lease.release()
            log.info("the operator has ended")

    def liveness_error(self) -> str:
        """Return an error message for /healthz, or "" if the operator is healthy."""
        renewing, manager = self._renewing, self.manager
        if renewing and not renewing.is_alive() and not self._ended.is_set():
            return "the Lease is neither asked for nor renewed any more"
        return manager.liveness_error() if manager else ""

    def readiness_error(self) -> str:
        """Return a message for /readyz that says what isn't ready, or "" if all is ready.

        An operator that waits for the Lease counts as ready.
        """
        manager = self.manager
        return manager.readiness_error() if manager else ""

    def _renew(self) -> None:
        while not self._ended.is_set():
            # `confirm` acquires or renews the Lease, and returns whether we hold it.
            self.metrics.leader.set(self.lease.confirm())
            self._ended.wait(self.lease.times.retry)

    def _run_manager(self) -> None:
        log.info("the Lease is held", identity=self.lease.identity)
        self.manager = self.make_manager()
        self.manager.start()
        reason = self._wait_for_stop_reason()
        log.info("the manager stops", why=reason)
        clean = self.manager.stop(reason)
        self.manager = None
        if not clean:
            log.error("some runs have not ended in time")

    def _wait_for_stop_reason(self) -> str:
        while True:
            self.signals.wait(POLL_SECONDS)
            if self.signals.ending:
                return "the operator ends"
            if not self.lease.is_held:
                return "the Lease was lost"
            if self.signals.was_reload_requested():
                return "SIGHUP: the manager is rebuilt"
