"""Makes the passes over the objects of one CephCluster, such as its pools, in its own thread."""

import threading
from collections.abc import Callable
from dataclasses import dataclass, field

import structlog

from orchestrator.controller.logs import log
from orchestrator.controller.managed_cluster import ManagedCluster
from orchestrator.controller.tokens import CanceledError
from orchestrator.stores import StoreError

FIRST_PAUSE, LONGEST_PAUSE = 2.0, 60.0

ObjectPass = Callable[[ManagedCluster], float | None]
"""Makes a pass. Returns the seconds until the next one; None if something failed."""


@dataclass(slots=True, kw_only=True)
class ObjectLane:
    """Makes passes over the objects of one CephCluster, such as its pools.

    It ends when the CephCluster is gone or the operator ends. The pause after a failure doubles
    each time. If an object changes, the next pass starts at once.
    """

    managed: ManagedCluster
    make_pass: ObjectPass
    _wanted: threading.Event = field(default_factory=threading.Event)
    _failures: int = 0
    _thread: threading.Thread | None = None

    def start(self) -> None:
        name = f"objects of {self.managed.key}"
        self._thread = threading.Thread(target=self._loop, name=name, daemon=True)
        self._thread.start()

    def wake(self) -> None:
        """Start a pass now, or right after the present one."""
        self._failures = 0
        self._wanted.set()

    def ended(self, seconds: float) -> bool:
        """Wait up to `seconds` for the end of the present pass. Returns whether it has ended.

        The cluster must have been stopped before, so that no new pass starts.
        """
        self._wanted.set()
        if self._thread:
            self._thread.join(seconds)
        return self._thread is None or not self._thread.is_alive()

    def _loop(self) -> None:
        with structlog.contextvars.bound_contextvars(cluster=str(self.managed.key)):
            while not self.managed.stopped.is_set():
                self._wanted.clear()
                self._wanted.wait(self.once())

    def once(self) -> float:
        """Make a pass. Returns the seconds until the next one."""
        again = None
        try:
            again = self.make_pass(self.managed)
        except CanceledError as error:
            log.info("the pass over objects was cancelled", why=str(error))
        except (StoreError, OSError) as error:
            log.warning("the pass over objects failed", why=str(error))
        except Exception:  # noqa: BLE001 - logged, whatever it is
            log.exception("the pass over objects broke")
        if again is not None:
            self._failures = 0
            return again
        self._failures += 1
        return float(min(LONGEST_PAUSE, FIRST_PAUSE * 2 ** min(self._failures - 1, 10)))
