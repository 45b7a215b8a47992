"""Symbolic links in the repository must be real links.

Some tools replace a link with a text file that contains the target path.
"""

import pytest

from tests.contract.paths import ROOT

LINKS = {
    ".config/molecule/config.yml": "molecule/shared/base.yml",
    "deploy/helm/ceph-orchestrator/admission.yaml": "deploy/admission.yaml",
    "deploy/helm/ceph-orchestrator/crds": "deploy/crds",
    "deploy/helm/ceph-orchestrator/rbac": "deploy/rbac",
    "orchestrator/shared": "plugins/module_utils/shared",
    "tests/kubernetes/manifests/toolbox.yaml": "examples/toolbox.yaml",
}


@pytest.mark.parametrize(("link", "target"), LINKS.items())
def test_a_link_leads_to_its_target(link: str, target: str) -> None:
    assert (ROOT / link).is_symlink()
    assert (ROOT / link).resolve() == (ROOT / target).resolve()
