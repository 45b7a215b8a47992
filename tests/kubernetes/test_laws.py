"""Every kind keeps the five laws under the operator. The cases are in tests/laws/rows."""

import pytest

from tests.kubernetes.test_sites import CLEANUP
from tests.laws.kubernetes import Kubernetes
from tests.laws.trial import Trial, parameters

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]


@pytest.fixture(scope="module")
def trial(built, lab):
    trial = Trial(Kubernetes(built, lab))
    yield trial
    trial.clear()
    built.toolbox("sh", "-c", CLEANUP)  # .rgw.root has one copy here, which Ceph warns of


@pytest.mark.parametrize(("row", "step"), parameters("kubernetes"))
def test_law(trial, row, step):
    trial.hold(row, step)
