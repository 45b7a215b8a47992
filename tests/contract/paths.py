"""The paths of the sources that these tests compare."""

import os
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]

ROOKS = ROOT.parent / "shared" / "reference" / "rook-examples"
"""The folder with Rook's own manifests. It is next to this repository and not part of it."""

ROOKS_CRD = ROOKS / "cephclusters-crd.yaml"


def rooks_files_are_here() -> bool:
    """Return whether Rook's files are present. In CI, raise an error if they are missing."""
    if ROOKS_CRD.is_file():
        return True
    if os.environ.get("CI"):
        raise FileNotFoundError(f"{ROOKS_CRD} must be present in CI")
    return False


beside_rooks = pytest.mark.skipif(not rooks_files_are_here(), reason=f"{ROOKS} is not here")
