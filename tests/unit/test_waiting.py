"""Test the helper that tests use to wait. After a timeout it fails with the last answer."""

import pytest

from tests.waiting import eventually


def test_the_first_good_answer_is_given():
    answers = iter([0, 0, 7, 8])

    assert eventually(lambda: next(answers), pause=0) == 7


def test_the_test_decides_which_answer_is_good():
    answers = iter([7, 8, 9])

    assert eventually(lambda: next(answers), until=lambda answer: answer == 8, pause=0) == 8


def test_a_timeout_fails_with_the_last_answer():
    with pytest.raises(AssertionError, match=r"not within 0\.01 s: still no OSD"):
        eventually(
            lambda: "no OSD", 0.01, until=lambda _: False, describe="still {}".format, pause=0
        )
