"""Test the informer with a scripted API server.

The cases include missed events, 410 Gone, null lists and failed list requests.
"""

import json
import queue
import threading
import time
from dataclasses import dataclass, field
from typing import Any

import pytest
from kubernetes.client.exceptions import ApiException
from urllib3.exceptions import MaxRetryError

from orchestrator.controller import informers
from orchestrator.controller.informers import Informer, WatchSpec
from orchestrator.controller.object_changes import cluster_view, owned_view
from orchestrator.stores.kubernetes.connection import (
    CEPH_CLUSTER,
    SERVICE_MONITOR,
    NotServedError,
)
from tests.waiting import eventually

SECONDS = 20


def make_object(name, uid, version, generation=1):
    meta = {"name": name, "namespace": "ns", "uid": uid, "resourceVersion": version}
    return {"metadata": {**meta, "generation": generation}}


def list_response(version, *items, null=False):
    """Return the answer to a list request. With `null`, its `items` is null."""
    return {"items": None if null else list(items), "metadata": {"resourceVersion": version}}


def watch_event(kind, found):
    """Return a watch event of this type about the object `found`."""
    return {"type": kind, "object": found}


EXPIRED_EVENT = watch_event(
    "ERROR", {"code": 410, "reason": "Expired", "message": "too old resource version"}
)


@dataclass
class Answer:
    """A fake urllib3 response: the body of a list, or the event stream of a watch.

    An open stream ends when it is closed or shut down.
    """

    data: bytes = b""
    events: tuple[dict[str, Any], ...] = ()
    open: bool = False
    status: int = 200
    ended: threading.Event = field(default_factory=threading.Event)

    def stream(self, **_arguments):
        yield self.data
        for watch_event in self.events:
            yield json.dumps(watch_event).encode() + b"\n"
        if self.open:
            self.ended.wait(SECONDS)

    def shutdown(self):
        self.ended.set()

    def close(self):
        self.ended.set()

    def release_conn(self):
        pass


@dataclass
class Server:
    """A fake API server that returns the next answer of its script and logs each request."""

    script: list[Any]
    asked: list[tuple[str, str | None]] = field(default_factory=list)
    done: threading.Event = field(default_factory=threading.Event)
    last: Answer | None = None

    def resource(self, kind):
        assert kind in {CEPH_CLUSTER, SERVICE_MONITOR}
        return self

    def get(self, *, resource_version, watch, **_more):
        self.asked.append(("watch" if watch else "list", resource_version))
        if not self.script:
            self.done.set()
            self.last = Answer(open=True)
            return self.last
        answer = self.script.pop(0)
        if isinstance(answer, Exception):
            raise answer
        if isinstance(answer, dict):
            assert not watch
            return Answer(data=json.dumps(answer).encode())
        assert watch
        return answer


@pytest.fixture(autouse=True)
def _no_pauses(monkeypatch):
    monkeypatch.setattr(informers, "FIRST_PAUSE", 0.0)
    monkeypatch.setattr(informers, "LONGEST_PAUSE", 0.0)


def told_by(script):
    """Run an informer until the server's script ends. Return the changes, requests and errors.

    A change is (type, name, uid). A request is ("list" or "watch", resourceVersion).
    """
    server = Server(script)
    news: queue.SimpleQueue[tuple[str, str, str]] = queue.SimpleQueue()
    failures: list[Exception] = []
    informer = Informer(
        server,
        WatchSpec(kind=CEPH_CLUSTER, compared_fields=cluster_view, reports_initial_list=True),
        lambda what, raw: news.put((str(what), raw["metadata"]["name"], raw["metadata"]["uid"])),
        lambda _kind, error: failures.append(error),
    )
    informer.start()
    assert server.done.wait(SECONDS)
    informer.stop()
    changes = []
    while not news.empty():
        changes.append(news.get())
    return changes, server.asked, failures


def test_missed_deletions_are_reported_and_a_new_uid_is_a_new_cluster():
    changes, asked, _ = told_by(
        [
            list_response("95", make_object("c1", "u1", "90"), make_object("c2", "u2", "50")),
            Answer(events=(EXPIRED_EVENT,)),
            list_response("300", make_object("c1", "u9", "210")),
        ]
    )

    assert changes[:2] == [("added", "c1", "u1"), ("added", "c2", "u2")]
    assert sorted(changes[2:4]) == [("deleted", "c1", "u1"), ("deleted", "c2", "u2")]
    assert changes[4:] == [("added", "c1", "u9")]
    assert asked == [("list", None), ("watch", "95"), ("list", None), ("watch", "300")]


def test_a_server_that_refuses_each_version_is_asked_for_lists_ever_more_slowly(monkeypatch):
    failure_counts = []
    monkeypatch.setattr(
        informers, "_backoff_seconds", lambda count: failure_counts.append(count) or 0.0
    )
    refused = [list_response("95"), Answer(events=(EXPIRED_EVENT,))] * 3
    _, asked, _ = told_by([*refused, list_response("95")])

    assert [kind for kind, _ in asked] == ["list", "watch"] * 4
    assert failure_counts == [0, 1, 2]


def test_the_pause_grows_to_a_limit(monkeypatch):
    monkeypatch.setattr(informers, "FIRST_PAUSE", 0.5)
    monkeypatch.setattr(informers, "LONGEST_PAUSE", 10.0)
    assert [informers._backoff_seconds(count) for count in (0, 1, 2, 9)] == [0.0, 1.0, 2.0, 10.0]


def test_a_watch_goes_on_from_the_last_event_and_not_from_the_last_object_listed():
    _, asked, _ = told_by(
        [
            list_response("300", make_object("c1", "u1", "90"), make_object("c2", "u2", "50")),
            Answer(events=(watch_event("MODIFIED", make_object("c1", "u1", "310", generation=2)),)),
        ]
    )

    assert asked == [("list", None), ("watch", "300"), ("watch", "310")]


def test_after_a_failed_list_no_object_counts_as_deleted(monkeypatch):
    monkeypatch.setattr(threading.Event, "wait", _impatient(threading.Event.wait))
    changes, asked, failures = told_by(
        [
            list_response("95", make_object("c1", "u1", "90")),
            Answer(events=(EXPIRED_EVENT,)),
            ApiException(status=500, reason="etcd is away"),
            MaxRetryError(pool=None, url="/", reason=OSError("refused")),
            list_response("300", make_object("c1", "u1", "90")),
        ]
    )

    assert changes == [("added", "c1", "u1")]
    assert [kind for kind, _ in asked] == ["list", "watch", "list", "list", "list", "watch"]
    assert len(failures) == 2


def _impatient(wait):
    """Wrap `wait` so that it skips the informer's five-second pause after a failed list."""
    return lambda self, timeout=None: wait(self, 0 if timeout == 5 else timeout)


@pytest.mark.parametrize("null", [True, False])
def test_a_list_that_is_null_is_an_empty_one(null):
    changes, asked, failures = told_by(
        [
            list_response("95", make_object("c1", "u1", "90")),
            Answer(events=(EXPIRED_EVENT,)),
            list_response("300", null=null),
        ]
    )

    assert changes == [("added", "c1", "u1"), ("deleted", "c1", "u1")]
    assert asked[-1] == ("watch", "300")
    assert failures == []


def test_each_change_is_reported_once():
    changes, _, _ = told_by(
        [
            list_response("95"),
            Answer(
                events=(
                    watch_event("ADDED", make_object("c1", "u1", "96")),
                    watch_event("MODIFIED", make_object("c1", "u1", "97")),
                    watch_event("BOOKMARK", {"metadata": {"resourceVersion": "98"}}),
                    watch_event("MODIFIED", make_object("c1", "u1", "99", generation=2)),
                    watch_event("DELETED", make_object("c1", "u1", "100", generation=2)),
                )
            ),
        ]
    )

    assert changes == [("added", "c1", "u1"), ("changed", "c1", "u1"), ("deleted", "c1", "u1")]


def test_watches_that_fail_again_and_again_end_in_a_new_list():
    """After repeated watch failures, the informer must list the objects again.

    This happens when the API server uses another etcd with lower resource versions. The
    server sends no 410 in that case.
    """
    refused = [ApiException(status=504, reason="Too large resource version")] * 3
    changes, asked, failures = told_by(
        [
            list_response("900", make_object("c1", "u1", "890")),
            *refused,
            list_response("12", make_object("c1", "u1", "3")),
        ]
    )

    assert changes == [("added", "c1", "u1")]
    assert asked[-2:] == [("list", None), ("watch", "12")]
    assert len(failures) == 3


def test_a_server_that_is_too_busy_for_a_watch_is_not_asked_for_a_list(monkeypatch):
    monkeypatch.setattr(informers, "_backoff_seconds", lambda _count: 0.0)
    busy = [ApiException(status=429, reason="storage is (re)initializing")] * 4
    _, asked, _ = told_by([list_response("900"), *busy])

    assert asked == [("list", None), *[("watch", "900")] * 5]


def test_the_periodic_list_repairs_what_was_missed():
    server = Server(
        [
            list_response("95", make_object("c1", "u1", "90")),
            Answer(),
            list_response("300"),
        ]
    )
    news = []
    informer = Informer(
        server,
        WatchSpec(kind=CEPH_CLUSTER, compared_fields=cluster_view, reports_initial_list=True),
        lambda what, raw: news.append((str(what), raw["metadata"]["uid"])),
        resync_seconds=1,
    )
    server.script[1].events = ()
    server.script[1].open = True
    threading.Timer(1.2, server.script[1].shutdown).start()
    informer.start()
    assert server.done.wait(SECONDS)
    informer.stop()

    assert news == [("added", "u1"), ("deleted", "u1")]


def test_a_stop_ends_a_watch_that_waits():
    server = Server([list_response("95")])
    informer = Informer(
        server,
        WatchSpec(kind=CEPH_CLUSTER, compared_fields=cluster_view, reports_initial_list=True),
        lambda *_: None,
    )
    informer.start()
    assert server.done.wait(SECONDS)
    informer.stop()

    assert server.last is not None
    assert server.last.ended.is_set()


def test_it_is_synced_after_the_first_list():
    server = Server([list_response("95")])
    informer = Informer(
        server,
        WatchSpec(kind=CEPH_CLUSTER, compared_fields=cluster_view, reports_initial_list=True),
        lambda *_: None,
    )
    assert not informer.synced.is_set()
    informer.start()

    assert informer.synced.wait(SECONDS)
    informer.stop()


def test_objects_at_the_start_are_reported_only_if_announced():
    """Without `reports_initial_list`, the objects of the first list are not reported as added."""
    later = (
        watch_event("ADDED", make_object("c2", "u2", "96")),
        watch_event("DELETED", make_object("c1", "u1", "97")),
    )
    server = Server([list_response("95", make_object("c1", "u1", "90")), Answer(events=later)])
    news = []
    informer = Informer(
        server,
        WatchSpec(kind=CEPH_CLUSTER, compared_fields=cluster_view),
        lambda what, raw: news.append((str(what), raw["metadata"]["uid"])),
    )
    informer.start()
    assert server.done.wait(SECONDS)
    informer.stop()

    assert news == [("added", "u2"), ("deleted", "u1")]


# The errors that mean that an optional kind is not available.
LACKING = [
    NotServedError("the API server serves no ServiceMonitor"),
    ApiException(status=404, reason="Not Found"),
    ApiException(status=403, reason="Forbidden"),
]


def monitor_informer(script, *, optional=True, resync_seconds=1):
    """Create an informer that watches ServiceMonitors on a scripted server.

    Return the informer, the server, and the lists that collect changes and failures.
    """
    server, news, failures = Server(script), [], []
    subject = WatchSpec(kind=SERVICE_MONITOR, compared_fields=owned_view, optional=optional)
    informer = Informer(
        server,
        subject,
        lambda what, raw: news.append((str(what), raw["metadata"]["name"])),
        lambda _kind, error: failures.append(error),
        resync_seconds=resync_seconds,
    )
    return informer, server, news, failures


@pytest.mark.parametrize("error", LACKING)
def test_an_optional_kind_may_be_missing_and_appear_later(error):
    later = watch_event("DELETED", make_object("m1", "u1", "97"))
    script = [
        error,
        error,
        list_response("95", make_object("m1", "u1", "90")),
        Answer(events=(later,)),
    ]
    informer, server, news, failures = monitor_informer(script)
    informer.start()
    assert informer.synced.wait(SECONDS)
    assert server.done.wait(SECONDS)
    informer.stop()

    assert news == [("added", "m1"), ("deleted", "m1")]
    assert failures == []
    assert [kind for kind, _ in server.asked] == ["list", "watch", "list", "watch", "watch"]


def test_a_kind_that_comes_back_is_noticed_long_before_the_next_resync(monkeypatch):
    monkeypatch.setattr(informers, "LONGEST_PAUSE", 0.01)
    missing = ApiException(status=404, reason="Not Found")
    script = [
        list_response("95"),
        Answer(),
        missing,
        list_response("99", make_object("m1", "u1", "98")),
    ]
    informer, _, news, _ = monitor_informer(script, resync_seconds=600)
    informer.start()
    try:
        assert eventually(lambda: news, SECONDS) == [("added", "m1")]
    finally:
        informer.stop()


def test_a_kind_that_may_not_be_watched_is_listed_again_and_again():
    refused = ApiException(status=403, reason="Forbidden")
    script = [list_response("95", make_object("m1", "u1", "90")), refused, list_response("99")]
    informer, server, news, failures = monitor_informer(script)
    informer.start()
    assert server.done.wait(SECONDS)
    informer.stop()

    assert (news, failures) == ([("deleted", "m1")], [])


def test_a_stop_does_not_wait_until_a_kind_is_looked_for_again():
    informer, server, _news, _failures = monitor_informer(
        [LACKING[0], LACKING[0]], resync_seconds=SECONDS
    )
    informer.start()
    assert eventually(lambda: len(server.asked) == 2)
    began = time.monotonic()
    informer.stop()

    assert time.monotonic() - began < SECONDS / 2


def test_a_required_kind_never_counts_as_missing(monkeypatch):
    monkeypatch.setattr(threading.Event, "wait", _impatient(threading.Event.wait))
    script = [LACKING[2], list_response("95", make_object("m1", "u1", "90"))]
    informer, server, _news, failures = monitor_informer(script, optional=False)
    informer.start()
    assert server.done.wait(SECONDS)
    informer.stop()

    assert failures == [LACKING[2]]


def test_a_change_whose_handling_failed_is_reported_again():
    again = watch_event("MODIFIED", make_object("c1", "u1", "96"))
    server = Server(
        [list_response("95", make_object("c1", "u1", "90")), Answer(events=(again, again))]
    )
    reported = []

    def full(what, raw):
        reported.append(str(what))
        if len(reported) == 1:
            raise OSError("no space left on device")

    informer = Informer(
        server,
        WatchSpec(kind=CEPH_CLUSTER, compared_fields=cluster_view, reports_initial_list=True),
        full,
    )
    informer.start()
    assert server.done.wait(SECONDS)
    informer.stop()

    assert reported == ["added", "added"]
