"""Starts Ansible for the first fact gathering while the command is still loading.

Starting Ansible takes about a second, and so does loading the command and its manifest, so the two
run in parallel. Ansible pauses before its first task until the command requests the same facts (see
`launching/holding.py`). So no host is touched if the input turns out to be invalid.
"""

import os
import threading
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from typing import Any, Self

from orchestrator.ansible import launch, processes
from orchestrator.ansible.inventories import InventoryError
from orchestrator.ansible.launch import Launch, OnEvent, PlaybookRequest, Setup
from orchestrator.ansible.launching import holding


class HeadStart(Launch):
    """An ansible-playbook process that starts early, and pauses until `run` is called.

    The first `with` statement, in `start_gathering_facts`, starts the process. The code that runs
    playbooks (`run.py`) later enters this object a second time, which does nothing. The process
    ends when either `with` statement ends.
    """

    def __init__(self, setup: Setup, request: PlaybookRequest) -> None:
        super().__init__(setup, request)
        self._lock = threading.Lock()
        self._early_events: list[dict[str, Any]] = []
        self._on_event = self._early_events.append
        self._is_started = False

    def __enter__(self) -> Self:
        if not self._is_started:
            super().__enter__()
            self._is_started = True
            thread = self._cleanup.enter_context(ThreadPoolExecutor(1))
            self._result = thread.submit(self._runner.run)
            self._cleanup.callback(self._stop)
        return self

    def run(
        self,
        registered: processes.Run,  # noqa: ARG002 - only needed to start a process
        on_event: OnEvent,
        canceled: Callable[[], bool],
    ) -> tuple[str, int]:
        """Pass on the events so far, let the paused process continue, and wait for its end.

        Return ansible-runner's status and the exit code.
        """
        with self._lock:
            for event in self._early_events:
                on_event(event)
            self._on_event = on_event
            self._canceled = canceled
        holding.release(self.folder)
        status, code = self._result.result()
        return status, code

    def _stop(self) -> None:
        """Make the process exit, whether it is paused or running."""
        self._canceled = lambda: True
        with suppress(OSError):  # if this fails, the run is cancelled a second later
            holding.dismiss(self.folder)

    def _handle(self, event: dict[str, Any]) -> bool:
        with self._lock:
            return super()._handle(event)

    def _environment(self) -> dict[str, str]:
        """Add the variable that makes Ansible pause before its first task."""
        return {**super()._environment(), holding.HOLDER: f"{os.getpid()}:{self.folder}"}


@contextmanager
def start_gathering_facts(
    inventories: Sequence[Path], *, thorough: bool
) -> Iterator[HeadStart | None]:
    """Start gathering facts and yield the HeadStart, or None if Ansible cannot be started.

    The process is stopped when the `with` block ends.
    """
    request = launch.facts_request({"facts_thorough": True} if thorough else {})
    with ExitStack() as stack:
        started = None
        # The normal start will hit the same error and report it.
        with suppress(OSError, InventoryError):
            if launch.has_launcher():
                started = stack.enter_context(HeadStart(Setup.load(inventories), request))
        yield started
