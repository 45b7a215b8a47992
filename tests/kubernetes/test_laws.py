"""Every kind keeps the five laws under the operator. The cases are in tests/laws/rows.

A "row" describes the test object of one kind, and a "step" checks a law on it. tests/README.md
explains the laws. `Trial.hold` creates the row's object if necessary, and runs the step.
"""

import pytest

from tests.kubernetes.test_sites import CLEANUP
from tests.laws.kubernetes import KubernetesPlatform
from tests.laws.trial import Trial, law_parameters

pytestmark = [pytest.mark.kubernetes, pytest.mark.long]


@pytest.fixture(scope="module")
def trial(ceph_site, lab):
    trial = Trial(KubernetesPlatform(ceph_site, lab))
    yield trial
    trial.clear()
    ceph_site.toolbox("sh", "-c", CLEANUP)  # .rgw.root has one copy here, which Ceph warns of


@pytest.mark.parametrize(("row", "step"), law_parameters("kubernetes"))
def test_law(trial, row, step):
    trial.hold(row, step)
