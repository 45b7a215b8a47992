"""Test what /healthz answers while an operator waits for the Lease or has lost it."""

import threading
from types import SimpleNamespace

import pytest

from orchestrator.controller.process.leadership import Leadership
from orchestrator.controller.process.lease import Times
from orchestrator.controller.process.metrics import Metrics
from orchestrator.controller.process.signals import Signals
from tests.waiting import eventually


def leadership(confirm):
    lease = SimpleNamespace(
        held=False, confirm=confirm, release=lambda: None, times=Times(retry=0), identity="me"
    )
    return Leadership(lease=lease, make=None, signals=Signals(), metrics=Metrics())


def serving(one):
    thread = threading.Thread(target=one.serve, daemon=True)
    thread.start()
    return thread


def ended(one, thread):
    one.signals.ending = True
    one.signals.woken.set()
    thread.join(20)
    return not thread.is_alive()


def test_an_operator_that_waits_for_the_lease_is_healthy():
    one = leadership(lambda: False)
    assert one.trouble() == ""
    thread = serving(one)
    assert eventually(lambda: one._renewing)
    assert one.trouble() == ""
    assert ended(one, thread)

    assert one.trouble() == ""


@pytest.mark.filterwarnings("ignore::pytest.PytestUnhandledThreadExceptionWarning")
def test_the_probe_fails_if_the_lease_is_not_renewed_any_more():
    def broken():
        raise RuntimeError

    one = leadership(broken)
    thread = serving(one)

    assert "neither asked for nor renewed" in eventually(one.trouble)
    assert ended(one, thread)
