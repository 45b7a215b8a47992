"""Lists the tenants' resources, such as OBCs, in a thread, so that pools need not wait for them.

Kubernetes can take minutes to list large objects, and a tenant decides how large they are.
"""

import contextvars
import math
import threading
import time
from collections.abc import Callable
from concurrent import futures
from dataclasses import dataclass, field
from typing import Generic, TypeVar

from orchestrator.stores import StoreError
from orchestrator.stores.kubernetes.objects import Listed

TIMEOUT_SECONDS = 15.0
"""How long the operator's pass waits for the tenants' resources before it goes on without them."""

FRESH_SECONDS = 120.0
"""A result that no pass has used for this long is discarded. The cluster may have been paused."""

Value = TypeVar("Value")


class ListTimeoutError(StoreError):
    """The API server has not finished its answer within the timeout."""


class BackgroundCall(Generic[Value]):
    """Runs one call in a daemon thread. An executor's thread would delay the process's exit."""

    def __init__(self, call: Callable[[], Value]) -> None:
        self._future: futures.Future[Value] = futures.Future()
        self._began = time.monotonic()
        self._ended = math.inf  # it has not ended yet
        context = contextvars.copy_context()
        threading.Thread(target=context.run, args=(self._run, call), daemon=True).start()

    def _run(self, call: Callable[[], Value]) -> None:
        try:
            self._future.set_result(call())
        except Exception as error:  # noqa: BLE001 - `result` raises it
            self._future.set_exception(error)
        self._ended = time.monotonic()

    @property
    def is_stale(self) -> bool:
        return time.monotonic() - self._ended > FRESH_SECONDS

    def result(self, seconds: float | None) -> Value:
        """Return the call's result. Raise ListTimeoutError `seconds` after its start."""
        seconds_left = None if seconds is None else max(0, self._began + seconds - time.monotonic())
        if not futures.wait([self._future], seconds_left).done:
            raise ListTimeoutError("Kubernetes has not finished the list yet")
        return self._future.result()


@dataclass(slots=True)
class TenantReads:
    """Lists the tenants' resources of one cluster. A slow request may outlast a pass.

    `is_stale` is True if the last pass got no list, or a possibly stale list that an earlier pass
    had requested.
    """

    is_stale: bool = False
    # A request that timed out in an earlier pass.
    _read: BackgroundCall[Listed] | None = field(default=None, repr=False)

    def fetch(self, call: Callable[[], Listed], seconds: float | None) -> Listed:
        """Return the result of the pending request, or else of a new one.

        Raises StoreError, such as ListTimeoutError if it takes longer than `seconds`.
        """
        earlier_call = self._read
        if earlier_call and earlier_call.is_stale:
            earlier_call = None
        current_call = earlier_call or BackgroundCall(call)
        self._read = None
        self.is_stale = True  # this stays if the request fails
        try:
            listed = current_call.result(seconds)
        except ListTimeoutError:
            self._read = current_call
            raise
        self.is_stale = earlier_call is not None
        return listed
