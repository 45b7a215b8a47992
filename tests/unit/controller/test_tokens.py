"""Test how a reconcile pass is cancelled."""

import pytest

from orchestrator.controller.tokens import CanceledError, Cancellation, Token


def test_the_first_reason_counts():
    token = Token()
    token.check()
    token.cancel("edited")
    token.cancel("gone")

    with pytest.raises(CanceledError, match=r"^edited$"):
        token.check()


def test_a_cancel_ends_a_sleep():
    token = Token()
    token.cancel("edited")

    token.sleep(3600)

    assert token.canceled


def test_a_new_pass_has_a_new_token():
    cancellation = Cancellation()
    first = cancellation.begin()
    first.cancel("edited")
    assert cancellation.canceled()

    second = cancellation.begin()

    assert not cancellation.canceled()
    assert first.canceled
    cancellation.check()
    assert second is cancellation.token


def test_once_all_have_ended_no_pass_begins():
    cancellation = Cancellation()
    cancellation.end("the operator ends")

    assert cancellation.begin().canceled
    with pytest.raises(CanceledError, match="the operator ends"):
        cancellation.check()


def test_cancelling_one_cluster_stops_no_other():
    first, second = Cancellation(), Cancellation()
    first.begin()
    second.begin()
    first.token.cancel("edited")

    assert not second.canceled()
