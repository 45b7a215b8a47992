"""Reports progress from a separate thread, so that a slow reader never delays the run."""

import queue
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress

from orchestrator.ansible.results.events import Progress

MOST_WAITING = 10_000
FLUSH_SECONDS = 10.0

OnProgress = Callable[[Progress], None]


@contextmanager
def report_in_background(on_progress: OnProgress) -> Iterator[OnProgress]:
    """Yield a function that queues progress events. A thread passes them to `on_progress`.

    If the queue is full, new events are dropped, to limit memory use. At the end of the `with`
    statement, the thread gets up to 10 s to deliver the remaining events.
    """
    events: queue.Queue[Progress | None] = queue.Queue(MOST_WAITING)
    thread = threading.Thread(target=_forward_progress, args=(events, on_progress), daemon=True)
    thread.start()

    def put(progress: Progress) -> None:
        try:
            events.put_nowait(progress)
        except queue.Full:
            return

    try:
        yield put
    finally:
        _put_end_mark(events)
        thread.join(FLUSH_SECONDS)


def _put_end_mark(events: "queue.Queue[Progress | None]") -> None:
    """Put None into the queue to mark its end. If the queue is full, drop old entries first."""
    while True:
        try:
            events.put_nowait(None)
        except queue.Full:
            events.get_nowait()
        else:
            return


def _forward_progress(events: "queue.Queue[Progress | None]", on_progress: OnProgress) -> None:
    while (progress := events.get()) is not None:
        with suppress(OSError):  # a full disk or a closed pipe; the next write may work
            on_progress(progress)
