"""Watches one kind of object in the API server, and reports additions, changes and deletions.

This module uses the informer of the kubernetes client, and adds three things:
- It retries with a growing backoff while the server doesn't answer.
- It lists all objects again if the watch keeps failing. After an etcd restore, a server
  may refuse an old resourceVersion without the usual error 410.
- It identifies objects by uid. So an object that was deleted and re-created under the
  same name counts as a deletion and an addition.

If a list request fails, no object counts as deleted.
"""

import json
import math
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import dataclass, field
from functools import partial
from http import HTTPStatus
from typing import Any

from kubernetes.client.exceptions import ApiException
from kubernetes.dynamic.exceptions import DynamicApiError
from kubernetes.informer import ADDED, DELETED, ERROR, MODIFIED, SharedInformer
from kubernetes.watch.watch import iter_resp_lines

from orchestrator.controller.object_changes import ChangeType, SeenObjects, View, identity_text
from orchestrator.controller.process.logs import log
from orchestrator.model.formats.raw import Raw
from orchestrator.stores.kubernetes import excerpts, pages
from orchestrator.stores.kubernetes.connection import (
    CONNECT_SECONDS,
    FORBIDDEN,
    GONE,
    NOT_FOUND,
    Connection,
    Kind,
    NotServedError,
)

RESYNC_SECONDS = 600
"""All objects are listed again after this time, in case a watch has missed a change."""

LATE_SECONDS = 30
"""The read timeout of a request is the resync period plus this margin."""
FIRST_PAUSE, LONGEST_PAUSE = 0.5, 10.0
QUIET_SECONDS = 60.0
"""The counter of HTTP 410 (Gone) errors is reset if none occurs for this many seconds."""

TRIED_BEFORE_LISTING = 3
"""After this many consecutive failures, all objects are listed again before the next watch."""

METADATA_LIST = "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1,application/json"
METADATA = "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1,application/json"

OnChange = Callable[[ChangeType, Raw], None]
Failed = Callable[[Kind, Exception], None]


@dataclass(frozen=True, slots=True, kw_only=True)
class WatchSpec:
    """Describes which Kubernetes objects an informer watches.

    - `compared_fields`: returns the fields of an object that are compared to detect a change
    - `metadata_only`: request only metadata, so that the data of Secrets is never received
    - `reports_initial_list`: report the objects of the initial list as added
    - `optional`: if the kind is not installed or access is forbidden, act as if it had no objects
    - `resyncs`: list all objects again at each resync, and not only after a failed watch
    """

    kind: Kind
    compared_fields: View
    namespace: str = ""
    labels: str = ""
    metadata_only: bool = False
    reports_initial_list: bool = False
    optional: bool = False
    resyncs: bool = True


@dataclass(slots=True)
class Listing:
    """A list of Kubernetes objects, in the format that the client library's informer expects."""

    items: list[dict[str, Any]]
    metadata: "Version"


@dataclass(slots=True)
class Version:
    """The resourceVersion of a list, in the form that the client's informer expects."""

    resource_version: str


@dataclass(slots=True)
class TrimmedWatchResponse:
    """Wraps the response of a watch, and trims each object with `trim` before it is cached."""

    response: Any
    trim: pages.Cut

    def stream(self, **_options: object) -> Iterator[bytes]:
        for line in filter(None, iter_resp_lines(self.response)):
            event = pages.decode(line.encode(), self._trim_event)
            yield json.dumps(event).encode() + b"\n"

    def _trim_event(self, event: dict[str, Any]) -> dict[str, Any]:
        return {**event, "object": self.trim(event["object"])}

    def __getattr__(self, name: str) -> Any:  # noqa: ANN401 - urllib3's own
        return getattr(self.response, name)


@dataclass(slots=True)
class Source:
    """Sends the requests of the informer to the API server."""

    connection: Connection
    watch_spec: WatchSpec
    resync_seconds: int
    failures: int = 0

    def read(self, **arguments: Any) -> object:  # noqa: ANN401 - the informer's own arguments
        """Send a request of the informer. Returns a Listing, or a stream for a watch.

        Do not change the return annotation `object`. The client's informer reads this
        annotation and then treats the objects as plain dictionaries.
        """
        watching = bool(arguments.get("watch"))
        if watching and self.failures >= TRIED_BEFORE_LISTING:
            # The client's informer reacts to 410 Gone by listing all objects again.
            raise ApiException(status=GONE, reason="the watch failed again and again")
        request = partial(
            self.connection.resource(self.watch_spec.kind).get,
            serialize=False,
            namespace=self.watch_spec.namespace or None,
            label_selector=self.watch_spec.labels or None,
            resource_version=arguments.get("resource_version"),
            timeout_seconds=max(1, self.resync_seconds) if watching else None,
            watch=watching or None,
            header_params=self._headers(watching=watching),
            _request_timeout=(CONNECT_SECONDS, self.resync_seconds + LATE_SECONDS),
        )
        # `trim_watched_object` drops oversized metadata, and `dict` keeps the whole object.
        trim: pages.Cut = excerpts.trim_watched_object if self.watch_spec.metadata_only else dict
        if watching:
            # Bookmarks keep our resourceVersion current while nothing changes. The server would
            # refuse a version that is too old.
            return TrimmedWatchResponse(request(allow_watch_bookmarks=True), trim)
        items, version = pages.read_list(request, trim)
        self.failures = 0
        return Listing(items=items, metadata=Version(version))

    def _headers(self, *, watching: bool) -> dict[str, str]:
        if not self.watch_spec.metadata_only:
            return {}
        return {"Accept": METADATA if watching else METADATA_LIST}


@dataclass(slots=True)
class Informer:
    """Watches one kind of Kubernetes object, and reports each relevant change to a callback.

    `on_change` is that callback. `on_error` is called with each error of a list or watch request.
    `synced` is set when the initial list is complete and the first watch begins.
    """

    connection: Connection
    watch_spec: WatchSpec
    on_change: OnChange
    on_error: Failed = lambda _kind, _error: None
    resync_seconds: int = RESYNC_SECONDS
    synced: threading.Event = field(default_factory=threading.Event)
    _seen_objects: SeenObjects = field(init=False)
    _source: Source = field(init=False)
    _informer: SharedInformer = field(init=False)
    _stopped: threading.Event = field(default_factory=threading.Event)
    _watch_began_at: float = 0.0  # when the last watch began, on the monotonic clock
    _last_expiry_at: float = -math.inf  # when the last 410 Gone error occurred
    _expiries: int = 0  # the number of recent 410 Gone errors
    _stream: Any = None
    _was_served: bool = False  # a watch has connected before, so the kind was installed then

    def __post_init__(self) -> None:
        self._seen_objects = SeenObjects(self.watch_spec.compared_fields)
        self._source = Source(self.connection, self.watch_spec, self.resync_seconds)
        self._informer = SharedInformer(
            self._read,
            resync_period=self.resync_seconds if self.watch_spec.resyncs else 0,
            key_func=identity_text,
        )
        self._informer.add_event_handler(ADDED, self._on_added_or_modified)
        self._informer.add_event_handler(MODIFIED, self._on_added_or_modified)
        self._informer.add_event_handler(DELETED, self._on_deleted)
        self._informer.add_event_handler(ERROR, self._back_off)

    def start(self) -> None:
        self._informer.start()

    def stop(self) -> None:
        """End the watch and its thread.

        We close the watch stream ourselves, because the kubernetes client may fail to close it.
        That happens if the stream is still connecting. In that case, `_read` closes the stream
        as soon as it has connected.
        """
        self._stopped.set()
        _shut_down_stream(self._stream)
        self._informer.stop()

    def _read(self, **arguments: Any) -> object:  # noqa: ANN401 - the informer's own arguments
        watching = bool(arguments.get("watch"))
        if watching:
            self.synced.set()
            self._throttle_watch()
        try:
            response = self._source.read(**arguments)
        except (ApiException, DynamicApiError, NotServedError) as error:
            if not (self.watch_spec.optional and _is_missing_or_forbidden(error)):
                raise
            return self._simulate_empty_list(watching=watching)
        if watching:
            self._stream = response
            self._was_served = True
        if self._stopped.is_set():
            _shut_down_stream(self._stream)
        return response

    def _simulate_empty_list(self, *, watching: bool) -> Listing:
        """Pretend that an optional resource kind has no objects.

        This is used if the kind is not installed, or if access to it is forbidden. A list request
        gets an empty list. A watch request waits until the next resync and then raises 410 Gone.
        This error makes the informer send a new list request. If the kind was installed earlier,
        the wait is shorter, because its CRD is probably about to be applied again.
        """
        if watching:
            pause = LONGEST_PAUSE if self._was_served else self.resync_seconds
            self._stopped.wait(min(pause, self.resync_seconds))
            raise ApiException(status=GONE, reason="the kind is looked for once more")
        return Listing(items=[], metadata=Version("0"))

    def _throttle_watch(self) -> None:
        """Wait until at least FIRST_PAUSE seconds have passed since the last watch began.

        Otherwise we would send too many requests if the server closes each watch immediately.
        """
        remaining_seconds = self._watch_began_at + FIRST_PAUSE - time.monotonic()
        if remaining_seconds > 0:
            self._stopped.wait(remaining_seconds)
        self._watch_began_at = time.monotonic()

    def _on_added_or_modified(self, raw: dict[str, Any]) -> None:
        self._source.failures = 0
        change = self._seen_objects.observe(raw)
        if change is not ChangeType.NONE and (
            self.watch_spec.reports_initial_list or self.synced.is_set()
        ):
            self._report_change(change, raw)

    def _on_deleted(self, raw: dict[str, Any]) -> None:
        if self._seen_objects.forget(raw) is not ChangeType.NONE:
            self._report_change(ChangeType.DELETED, raw)

    def _report_change(self, change: ChangeType, raw: dict[str, Any]) -> None:
        """Report the change of a Kubernetes object to the callback.

        If the callback raises an exception, two things happen:

        - The error is logged here, because the kubernetes client would hide it.
        - The object is marked as not yet seen. So the next event or list request reports it again,
          as a new object.
        """
        try:
            self.on_change(change, raw)
        except Exception:  # noqa: BLE001 - logged, whatever it is
            self._seen_objects.forget(raw)
            log.exception("what was seen could not be acted on", kind=str(self.watch_spec.kind))

    def _back_off(self, error: Exception) -> None:
        """Wait after an error. This blocks the informer's thread and so delays its next attempt."""
        if self._stopped.is_set():
            return
        if _http_status(error) == GONE:
            self._stopped.wait(_backoff_seconds(self._count_expiry() - 1))
            return
        self.on_error(self.watch_spec.kind, error)
        # The server answers 429 while it fills its watch cache. Do not count that as a failure: the
        # resulting list request would slow it down further.
        if _http_status(error) != HTTPStatus.TOO_MANY_REQUESTS:
            self._source.failures += 1
        self._stopped.wait(_backoff_seconds(max(1, self._source.failures)))

    def _count_expiry(self) -> int:
        """Count a 410 Gone error (resourceVersion expired). Return the number of recent errors.

        A single error is normal, and listing the objects again fixes it. Repeated errors need a
        backoff.
        """
        now = time.monotonic()
        self._expiries = self._expiries + 1 if now - self._last_expiry_at < QUIET_SECONDS else 1
        self._last_expiry_at = now
        return self._expiries


def _backoff_seconds(failures: int) -> float:
    """Return the backoff in seconds for the given number of consecutive failures."""
    return min(LONGEST_PAUSE, FIRST_PAUSE * 2 ** min(failures, 10)) if failures else 0.0


def _shut_down_stream(stream: Any) -> None:  # noqa: ANN401 - a response of urllib3
    """Shut down a watch stream at once. `close` would block until the reader gets some data."""
    if stream is not None:
        with suppress(OSError, ValueError, RuntimeError):
            stream.shutdown()


def _is_missing_or_forbidden(error: Exception) -> bool:
    """Return whether the error means that the kind is not installed or access is forbidden."""
    return isinstance(error, NotServedError) or _http_status(error) in {FORBIDDEN, NOT_FOUND}


def _http_status(error: Exception) -> int | None:
    return error.status if isinstance(error, ApiException | DynamicApiError) else None
