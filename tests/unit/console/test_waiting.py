"""If collecting facts takes long, the output names the slow hosts.

`Waiting` takes a function that prints, and one that starts a timer. The tests fire the timers.
"""

from orchestrator.ansible.results.events import Progress
from orchestrator.console.waiting import SLOW_HOST_SECONDS, Waiting


def make_progress(kind, host=""):
    return Progress(run="1-facts", playbook="facts.yml", kind=kind, host=host)


def test_hosts_that_do_not_answer_are_named_after_a_while():
    printed, timers = [], []
    waiting = Waiting(printed.append, lambda seconds, call: timers.append((seconds, call)))
    waiting.on_progress(make_progress("task"))
    for host in ("store-1", "store-2", "store-3"):
        waiting.on_progress(make_progress("start", host))
    waiting.on_progress(make_progress("ok", "store-2"))

    ((seconds, call),) = timers
    assert (seconds, printed) == (SLOW_HOST_SECONDS, [])
    call()
    assert printed == ["waiting for an answer from store-1, store-3"]


def test_nothing_is_said_once_all_have_answered():
    printed, timers = [], []
    waiting = Waiting(printed.append, lambda _seconds, call: timers.append(call))
    waiting.on_progress(make_progress("start", "store-1"))
    waiting.on_progress(make_progress("unreachable", "store-1"))
    timers[0]()

    assert printed == []
