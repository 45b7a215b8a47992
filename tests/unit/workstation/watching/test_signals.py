"""Test the effect of each signal on `run --watch`."""

import os
import signal

import pytest

from orchestrator.workstation.watching.signals import Signals


@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGTERM])
def test_an_end_is_noted_with_its_number(number):
    signals = Signals()
    with signals.catch_signals():
        os.kill(os.getpid(), number)
    assert (signals.stop_signal, signals.rerun_requested) == (number, False)


def test_sighup_asks_for_another_look():
    signals = Signals()
    with signals.catch_signals():
        os.kill(os.getpid(), signal.SIGHUP)
    assert (signals.stop_signal, signals.rerun_requested) == (0, True)


def test_handlers_are_put_back():
    before = signal.getsignal(signal.SIGHUP)
    with Signals().catch_signals():
        assert signal.getsignal(signal.SIGHUP) != before
    assert signal.getsignal(signal.SIGHUP) is before
