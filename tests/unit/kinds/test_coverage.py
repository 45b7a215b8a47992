"""The operator must manage every kind that can block the deletion of a cluster."""

from orchestrator.kinds.table import CHILDREN, KINDS
from orchestrator.model.manifest.kind import Kind


def test_no_blocking_kind_is_left_to_rook():
    blocking = [kind for kind in KINDS if kind.blocks_deletion]
    assert "CephObjectRealm" in {kind.name for kind in blocking}
    assert [kind.name for kind in blocking if kind not in CHILDREN] == []


def test_each_kind_that_is_read_is_planned():
    assert [
        kind.name for kind in CHILDREN if kind.plan is Kind(name="Idle", spec=kind.spec).plan
    ] == []
