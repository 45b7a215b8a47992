"""Runs all commands of the page about a first cluster on Kubernetes."""

import pytest

from handbook.shown import blocks
from tests import shown
from tests.contract.paths import ROOT
from tests.kubernetes.site import Site

pytestmark = [pytest.mark.kubernetes, pytest.mark.long, pytest.mark.timeout(900)]

PAGE = ROOT / "docs" / "first-cluster-kubernetes.md"


def test_a_first_cluster_is_looked_at_broken_and_changed_as_the_page_says(ceph_site: Site) -> None:
    found = [block for block in blocks(PAGE) if block.run == "nodes"]
    assert len(found) >= 5
    shown.run_documented_commands(found, ROOT, KUBECONFIG=str(ceph_site.kubeconfig))
    ceph_site.wait_until_healthy()
