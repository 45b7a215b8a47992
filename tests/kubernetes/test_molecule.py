"""Runs the Molecule scenario for Kubernetes nodes, in a separate Kubernetes cluster."""

import pytest

from tests.contract.paths import ROOT
from tests.e2e.test_molecule import assert_steps_succeeded, run_molecule

pytestmark = [
    pytest.mark.kubernetes,
    pytest.mark.long,
    pytest.mark.timeout(1800),
]


def test_the_playbooks_and_verify_of_hosts_serve_nodes_as_they_are() -> None:
    assert_steps_succeeded("kubernetes", run_molecule("test", "--scenario-name", "kubernetes"))
    assert not (ROOT / ".lab-molecule-kubernetes").exists()
