"""Test what /healthz answers while an operator waits for the Lease or has lost it.

`liveness_error()` returns the error for /healthz, or "" if the operator is healthy.
"""

import threading
from types import SimpleNamespace

import pytest

from orchestrator.controller.process.leadership import Leadership
from orchestrator.controller.process.lease import LeaseTiming
from orchestrator.controller.process.metrics import Metrics
from orchestrator.controller.process.signals import Signals
from tests.waiting import eventually


def make_leadership(confirm):
    """Return a Leadership whose fake Lease calls `confirm` to acquire or renew itself."""
    lease = SimpleNamespace(
        is_held=False,
        confirm=confirm,
        release=lambda: None,
        times=LeaseTiming(retry=0),
        identity="me",
    )
    return Leadership(lease=lease, make_manager=None, signals=Signals(), metrics=Metrics())


def serve_in_thread(one):
    """Run the Leadership `one` in a new thread, and return the thread."""
    thread = threading.Thread(target=one.serve, daemon=True)
    thread.start()
    return thread


def end_and_join(one, thread):
    """Tell the Leadership `one` to end, and return whether its thread did so in time."""
    one.signals.ending = True
    one.signals.woken.set()
    thread.join(20)
    return not thread.is_alive()


def test_an_operator_that_waits_for_the_lease_is_healthy():
    operator = make_leadership(lambda: False)
    assert operator.liveness_error() == ""
    thread = serve_in_thread(operator)
    assert eventually(lambda: operator._renewing)
    assert operator.liveness_error() == ""
    assert end_and_join(operator, thread)

    assert operator.liveness_error() == ""


@pytest.mark.filterwarnings("ignore::pytest.PytestUnhandledThreadExceptionWarning")
def test_the_probe_fails_if_the_lease_is_not_renewed_any_more():
    def broken():
        raise RuntimeError

    operator = make_leadership(broken)
    thread = serve_in_thread(operator)

    assert "neither asked for nor renewed" in eventually(operator.liveness_error)
    assert end_and_join(operator, thread)
