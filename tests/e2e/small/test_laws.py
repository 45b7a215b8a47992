"""Every kind keeps the five laws on hosts. The cases are in tests/laws/rows."""

import pytest

from tests.laws.hosts import HostsPlatform
from tests.laws.trial import Trial, law_parameters


@pytest.fixture(scope="module")
def trial(east):
    trial = Trial(HostsPlatform(east))
    yield trial
    trial.clear()


@pytest.mark.parametrize(("row", "step"), law_parameters("hosts"))
def test_law(trial, row, step):
    trial.hold(row, step)
