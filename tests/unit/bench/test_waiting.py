"""The benchmark waits until a condition is true, but not longer than the timeout."""

import pytest

from bench import waiting
from lab.proc import LabError


def test_it_waits_until_the_answer_is_true():
    answers = iter([False, False, True])

    waiting.until(lambda: next(answers), "the cluster", seconds=60, pause=0)

    assert next(answers, None) is None


def test_a_timeout_ends_the_measurement():
    with pytest.raises(LabError, match="the operator was waited for in vain"):
        waiting.until(lambda: False, "the operator", seconds=0, pause=0)
