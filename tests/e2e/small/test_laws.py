"""Every kind keeps the five laws on hosts. The cases are in tests/laws/rows."""

import pytest

from tests.laws.hosts import Hosts
from tests.laws.trial import Trial, parameters


@pytest.fixture(scope="module")
def trial(east):
    trial = Trial(Hosts(east))
    yield trial
    trial.clear()


@pytest.mark.parametrize(("row", "step"), parameters("hosts"))
def test_law(trial, row, step):
    trial.hold(row, step)
