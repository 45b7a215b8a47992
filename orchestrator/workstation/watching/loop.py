"""Reconciles one cluster in a loop.

If the cluster's manifest or inventory changes, the current run is cancelled.
"""

import math
import random
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path

from orchestrator.ansible.inventories import InventoryError
from orchestrator.model.manifest import SpecError
from orchestrator.model.names import ClusterKey
from orchestrator.model.spec import CephCluster
from orchestrator.planning.mons import failover_notices
from orchestrator.reconcile.one_round import Result
from orchestrator.stores import StoreError
from orchestrator.workstation.on_hosts import Workstation
from orchestrator.workstation.watching.fingerprints import hash_files, hash_inventories
from orchestrator.workstation.watching.pace import Pace
from orchestrator.workstation.watching.signals import Signals
from orchestrator.workstation.watching.systemd import Notifier

POLL_SECONDS = 1.0
"""The interval at which the watched files are polled.

An editor may still be writing a file. So a change counts only when two polls in a row find
the same content.
"""


class UnusableError(Exception):
    """The manifest can't be used as it is. The text says why."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Conclusion:
    """How a run ended. `text` is printed, and `converged` says whether nothing is left to do."""

    text: str
    converged: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class Callbacks:
    """The callbacks that the watch loop gets from the command-line code.

    - `list_manifest_files`: the files can change if the manifest is a folder
    - `back_up`: is called after each run, and returns a warning or ""
    - `back_up_without_run`: takes its place while the manifest cannot be used
    - `mark_unusable`: writes into the stored status why no run can begin
    - `random_fraction`: returns a random number for the jitter
    """

    list_manifest_files: Callable[[], tuple[Path, ...]]
    read_manifest: Callable[[], CephCluster]
    build_workstation: Callable[[CephCluster], Workstation]
    run: Callable[[Workstation], Result]
    conclude: Callable[[Workstation, Result], Conclusion]
    print_line: Callable[[str], None]
    back_up: Callable[[Workstation, Result], str] = lambda _station, _result: ""
    back_up_without_run: Callable[[Workstation], str] = lambda _station: ""
    mark_unusable: Callable[[ClusterKey, str], None] = lambda _key, _why: None
    pause: Callable[[float], None] = time.sleep
    clock: Callable[[], float] = time.monotonic
    random_fraction: Callable[[], float] = random.random


@dataclass(frozen=True, slots=True, kw_only=True)
class _CurrentRun:
    """The current run: its Workstation, and the CephCluster as it was when the run began.

    `cluster` is None for a mere backup, which no edit makes outdated.
    """

    workstation: Workstation
    cluster: CephCluster | None


@dataclass(slots=True, kw_only=True)
class Watch:
    """The loop of `run --watch`: it makes one cluster match its manifest and inventory.

    The loop runs until a signal ends it.

    `pace` computes the pause between two runs, and
    `notifier` reports the loop's state to the service manager. `signals.stop_signal` is the number
    of the signal that ends the loop, and `signals.rerun_requested` is set by SIGHUP.

    `_last_fingerprints` has the hashes of the manifest and the inventory at the last poll.
    `_accepted_fingerprints` has the hashes that the loop has already reacted to.
    """

    manifest: str
    inventories: tuple[Path, ...]
    pace: Pace
    callbacks: Callbacks
    notifier: Notifier
    signals: Signals = field(default_factory=Signals)
    _last_usable: CephCluster = field(init=False)
    _failures: int = 0
    _accepted_fingerprints: tuple[str, str] = ("", "")
    _last_fingerprints: tuple[str, str] = ("", "")
    _changed: bool = False
    _last_error: str = ""
    _current_run: _CurrentRun | None = None

    def run_until_signal(self) -> int:
        """Reconcile in a loop until a signal ends it, and return the signal's number.

        Raises UnusableError if the manifest can't be used at the start.
        """
        self._last_usable = self.callbacks.read_manifest()
        with self.signals.catch_signals():
            self.notifier.ready()
            while not self.signals.stop_signal:
                if self.signals.rerun_requested or self._changed:
                    self._last_error = ""  # after an edit or SIGHUP, print the same error again
                self.signals.rerun_requested = self._changed = False
                pause = self._reconcile_once()
                self._wait_for_next_run(pause)
            self.notifier.stopping()
        return self.signals.stop_signal

    def _reconcile_once(self) -> float:
        """Reconcile once, or print why that is not possible.

        Return the number of seconds to wait before the next run.
        """
        self._accepted_fingerprints = self._last_fingerprints = self._file_fingerprints()
        began = self.callbacks.clock()
        try:
            cluster = self._read_cluster()
            workstation = self.callbacks.build_workstation(cluster)
            with self._poll_in_background(_CurrentRun(workstation=workstation, cluster=cluster)):
                result = self.callbacks.run(workstation)
                warning = self.callbacks.back_up(workstation, result)
        except UnusableError as error:
            self._report_error_once(f"{error}; waiting for a change")
            self.callbacks.mark_unusable(self._last_usable.key, str(error).removeprefix("Error: "))
            self._back_up_without_run()
            return self.pace.interval
        except (InventoryError, SpecError, StoreError) as error:
            self._failures += 1
            self._report_error_once(f"Error: {error}")
            if not isinstance(error, StoreError):  # another run may have the lock
                self.callbacks.mark_unusable(self._last_usable.key, str(error))
        else:
            self._last_error = ""
            self._handle_result(workstation, result)
            if warning:
                self._report_status(warning)
            # `plan.replan_seconds` is set if the plan asks for another run after that many seconds.
            # The pause may be shortened further, so that a failed mon is replaced in time.
            return failover_notices.pause_before_next_run(
                cluster.spec,
                result.facts,
                usual=min(self._usual_pause(), result.plan.replan_seconds or math.inf),
                run_seconds=self.callbacks.clock() - began,
            )
        return self._usual_pause()

    def _back_up_without_run(self) -> None:
        """Take the backup that is due, because keys also change by hand and by other writers."""
        try:
            workstation = self.callbacks.build_workstation(self._last_usable)
            with self._poll_in_background(_CurrentRun(workstation=workstation, cluster=None)):
                warning = self.callbacks.back_up_without_run(workstation)
        except (InventoryError, SpecError, StoreError) as error:
            warning = f"Warning: BackupFailed: {error}"
        else:
            self._take_over_signal(workstation)
        if warning:
            self.callbacks.print_line(warning)  # the service's status keeps the manifest's mistake

    def _usual_pause(self) -> float:
        return self.pace.delay(self._failures, self.callbacks.random_fraction())

    def _report_error_once(self, text: str) -> None:
        """Print an error that prevents a run. The same error is not printed twice in a row."""
        if text != self._last_error:
            self._report_status(text)
        self._last_error = text

    def _read_cluster(self) -> CephCluster:
        cluster, key = self.callbacks.read_manifest(), self._last_usable.key
        if cluster.key != key:
            raise UnusableError(
                f"Error: {self.manifest} is about {cluster.key} now, and this watches {key}"
            )
        self._last_usable = cluster
        return cluster

    def _take_over_signal(self, workstation: Workstation) -> None:
        """Take over the number of a signal that a run has caught itself."""
        self.signals.stop_signal = (
            self.signals.stop_signal or workstation.interruption.signal_number
        )

    def _handle_result(self, workstation: Workstation, result: Result) -> None:
        self._take_over_signal(workstation)
        if result.outcome and result.outcome.canceled and not self.signals.stop_signal:
            return  # `_cancel_outdated_run` has already said so
        conclusion = self.callbacks.conclude(workstation, result)
        self._failures = 0 if conclusion.converged else self._failures + 1
        self._report_status(conclusion.text)

    def _wait_for_next_run(self, pause: float) -> None:
        """Wait until the next run is due, a signal arrives, or a watched file changes."""
        next_run = self.callbacks.clock() + pause
        while not (self.signals.stop_signal or self.signals.rerun_requested or self._changed):
            if self.callbacks.clock() >= next_run:
                return
            self._poll_files()
            self.callbacks.pause(POLL_SECONDS)

    @contextmanager
    def _poll_in_background(self, current_run: _CurrentRun) -> Iterator[None]:
        """Poll the watched files in another thread until the `with` statement ends.

        A run may take minutes, and a change of the files must be noticed during that time.
        """
        finished = threading.Event()

        def poll() -> None:
            while not finished.wait(POLL_SECONDS):
                self._poll_files()

        self._current_run = current_run
        thread = threading.Thread(target=poll, name="watch", daemon=True)
        thread.start()
        try:
            yield
        finally:
            finished.set()
            thread.join()
            self._current_run = None

    def _poll_files(self) -> None:
        """Poll the watched files once. A change, SIGINT or SIGTERM can cancel the current run."""
        self.notifier.alive()
        fingerprints = self._file_fingerprints()
        is_stable = fingerprints == self._last_fingerprints
        self._last_fingerprints = fingerprints
        if is_stable and fingerprints != self._accepted_fingerprints:
            _, inventory_hash = fingerprints
            _, accepted_inventory_hash = self._accepted_fingerprints
            self._cancel_outdated_run(inventory=inventory_hash != accepted_inventory_hash)
            self._accepted_fingerprints = fingerprints
            self._changed = True
        if self._current_run and self.signals.stop_signal:
            self._current_run.workstation.interruption.event.set()

    def _cancel_outdated_run(self, *, inventory: bool) -> None:
        """Cancel the current run if the inventory or the manifest's CephCluster has changed.

        If the manifest is broken, the run goes on.
        """
        current_run = self._current_run
        if current_run is None or current_run.cluster is None:
            return
        try:
            wanted = self.callbacks.read_manifest()
        except UnusableError:
            return
        if inventory or wanted != current_run.cluster:
            what = "inventory" if inventory else "manifest"
            self._report_status(f"the {what} changed; the run for what it said before is cut off")
            current_run.workstation.interruption.event.set()

    def _file_fingerprints(self) -> tuple[str, str]:
        """Return two hashes: that of the manifest's files, and that of the inventories."""
        return hash_files(self.callbacks.list_manifest_files()), hash_inventories(self.inventories)

    def _report_status(self, text: str) -> None:
        self.notifier.status(text)
        self.callbacks.print_line(text)
